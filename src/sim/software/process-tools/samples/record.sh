#!/bin/sh
# Records the samples in this folder from the real tools. Run as root: unshare -fp --mount-proc sh record.sh
unshare -fn sleep 2 &
sleep 1
lsns --version > version.txt
lsns -l > lsns.txt
lsns -l -t net > lsns-net.txt
ls -la /proc/$!/ns/ > proc-ns.txt
nsenter -t $! -n ip addr > ip-addr.txt
for command in 'lsns -t foo' 'nsenter -t 999999 -n true' 'nsenter -n true' 'unshare -Z' 'unshare -n nosuch'; do
  echo "\$ $command"
  $command 2>&1
done > errors.txt
