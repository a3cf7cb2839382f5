// The programs, paths and users of the Linux distributions that base images are built on.

export type Family = 'empty' | 'busybox' | 'alpine' | 'debian' | 'redhat';

/** Each field is a list of words. */
export interface Contents {
  readonly programs?: string;
  /** `PATH` is a file, `PATH/` a directory with only the listed entries, and `PATH/*` one whose entries are not listed. */
  readonly paths?: string;
  /** `NAME:ID:HOME`. Each user has a group of the same name. */
  readonly users?: string;
}

/** Prefixes each word with a directory. */
export const within = (folder: string, names: string): string => names.replaceAll(/\S+/g, `${folder}/$&`);

const CORE = `[ arch awk base32 base64 basename cat chgrp chmod chown chpasswd chroot cksum clear cmp comm cp cut date dd df diff dirname
  dmesg du echo egrep env expand expr factor fallocate false fgrep find flock fold getconf getopt grep groups gunzip gzip head hostid hostname
  id install ionice kill last link ln logger login ls md5sum mkdir mkfifo mknod mktemp more mount mountpoint mv nice nl nohup nologin nproc
  nsenter od passwd paste pidof printenv printf pwd readlink realpath renice reset rev rm rmdir run-parts sed seq setpriv setsid sh sha1sum
  sha256sum sha512sum shred shuf sleep sort split stat stty su sum swapoff swapon sync tac tail tar taskset tee test time timeout touch tr true
  truncate tsort tty umount uname unexpand uniq unlink unshare users wc which who whoami xargs yes zcat`;

export const PROCPS = 'free kill pgrep pkill pmap ps sysctl top uptime vmstat w watch';

const APPLETS = `${CORE} ${PROCPS} addgroup adduser arp arping ash bc blkid brctl bunzip2 busybox bzcat bzip2 cal cpio crond crontab dc delgroup
  deluser dnsdomainname dos2unix fdisk fuser halt hexdump hwclock ifconfig iostat ip ipcalc ipcs killall less logread lsmod lsof lzcat mkpasswd
  modprobe mpstat nc netstat nslookup ntpd ping ping6 pivot_root poweroff pstree reboot route sendmail sha3sum strings syslogd traceroute
  traceroute6 tree udhcpc unix2dos unlzma unxz unzip usleep uudecode uuencode vi wget whois xxd xzcat`;

const GNU = `${CORE} b2sum bash chage chsh csplit dir fmt findmnt getent gpasswd groupadd groupdel groupmod iconv ipcs join ldconfig ldd locale
  localedef lsblk lscpu lsns numfmt runuser script stdbuf tput tzselect useradd userdel usermod whereis zgrep`;

const UNIX_PATHS = `bin/ dev/* home/ lib/* lib64/* proc/* root/ sys/* tmp/ usr/bin/ usr/sbin/ etc/group etc/passwd etc/shadow etc/mtab
  etc/nsswitch.conf`;
const LINUX_PATHS = `${UNIX_PATHS} media/ mnt/ opt/ run/lock/ sbin/ srv/ ${within('usr', 'include/* lib/* libexec/* share/* src/')}
  ${within('usr/local', 'bin/ etc/* include/* lib/* sbin/ share/*')} ${within('var', 'cache/* local/ lock/ log/ mail/ opt/ run/ spool/* tmp/')}
  ${within('etc', 'ca-certificates.conf fstab issue logrotate.d/* motd opt/ profile profile.d/* protocols services shells ssl/*')}`;
const GNU_PATHS = `${LINUX_PATHS} boot/ root/.bashrc root/.profile
  ${within('etc', 'alternatives/* default/* environment ld.so.conf ld.so.conf.d/* localtime login.defs pam.d/* security/* skel/*')}`;

export const SYSTEMS: Readonly<Record<Family, Contents>> = {
  empty: { paths: 'dev/* proc/* sys/*' },
  busybox: {
    programs: `${APPLETS} ar ascii crc32 devmem dnsd dpkg ed ftpd ftpget ftpput httpd inetd init man patch rpm start-stop-daemon tc telnet telnetd
      tftp ts uncompress xz`,
    paths: `${UNIX_PATHS} etc/localtime etc/network/* var/spool/* var/www/`,
    users: 'daemon:1:/usr/sbin www-data:33:/var/www nobody:65534:/home',
  },
  alpine: {
    programs: `${APPLETS} apk getent iconv ldconfig ldd scanelf ssl_client`,
    paths: `${LINUX_PATHS} var/empty/ var/lib/misc/
      ${within('etc', 'alpine-release apk/* conf.d/* crontabs/* inittab network/* periodic/* sysctl.conf sysctl.d/*')}`,
    users: 'bin:1:/bin daemon:2:/sbin guest:405:/dev/null nobody:65534:/',
  },
  debian: {
    programs: `${GNU} addgroup adduser apt apt-cache apt-config apt-get apt-key apt-mark dash debconf-set-selections delgroup deluser dpkg dpkg-deb
      dpkg-divert dpkg-query dpkg-reconfigure gpgv mawk perl service start-stop-daemon update-alternatives update-rc.d`,
    paths: `${GNU_PATHS} var/lib/apt/lists/ var/lib/dpkg/* var/log/apt/* var/log/dpkg.log
      ${within('etc', 'apt/* bash.bashrc cron.d/* cron.daily/* debian_version dpkg/* init.d/* timezone')}`,
    users: 'daemon:1:/usr/sbin bin:2:/bin www-data:33:/var/www nobody:65534:/nonexistent',
  },
  redhat: {
    programs: `${GNU} adduser alternatives curl dnf gawk gpg microdnf openssl rpm update-alternatives update-ca-trust yum yum-config-manager`,
    paths: `${GNU_PATHS} usr/lib64/* var/lib/rpm/* var/lib/yum/*
      ${within('etc', 'bashrc dnf/* pki/* redhat-release sysconfig/* system-release systemd/* yum.conf yum.repos.d/* yum/*')}`,
    users: 'bin:1:/bin daemon:2:/sbin nobody:65534:/',
  },
};

export const wordsOf = (text = ''): readonly string[] => text.match(/\S+/g) ?? [];

const UTILITIES = new Set(Object.values(SYSTEMS).flatMap(({ programs }) => wordsOf(programs)));

/** Whether a program comes with a distribution, and so is not an application. */
export const isUtility = (name: string): boolean => UTILITIES.has(name);
