// Steps of beginners' Docker tutorials that must give the real result, or say what is not simulated.
import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { quote } from '#lib/shell/quote.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { PageCluster } from '#testing/page-cluster.ts';
import { PageTerminal } from '#testing/page-terminal.ts';

const ONE_NODE = { ...DEFAULT_CONFIG, nodes: DEFAULT_CONFIG.nodes.slice(0, 1) };
let cluster: PageCluster;
beforeAll(() => {
  cluster = new PageCluster(ONE_NODE);
});
afterEach(() => {
  sh('docker rm -f $(docker ps -aq); docker volume prune -af', 1);
});

/** Runs a line on the node, and returns its output followed by its errors. */
const sh = (line: string, seconds = 15): string => cluster.run(['node-1', line], seconds, 'ssh');
const build = (lines: readonly string[], flags = ''): string =>
  sh(`printf '%s\\n' ${lines.map(quote).join(' ')} > Dockerfile; docker build ${flags} -t app .`, 30);

describe('programs in containers', () => {
  test('Ubuntu has the output of procps, bash and GNU, and Alpine that of busybox', () => {
    expect(sh('docker run -q ubuntu ps aux')).toMatch(/^USER +PID %CPU .*\nroot +1 .* ps aux\n$/);
    expect(sh('docker run -dit --name box ubuntu > /dev/null; docker exec box ps -ef')).toMatch(/^UID +PID +PPID .*\nroot +1 .* bash\n/);
    expect(sh('docker exec box bash -c "cat /a; tail /a; cd /a; ls /a; echo \\$? {a..c}"')).toBe(
      "2 a b c\ncat: /a: No such file or directory\ntail: cannot open '/a' for reading: No such file or directory\n" +
        "bash: line 1: cd: /a: No such file or directory\nls: cannot access '/a': No such file or directory\n",
    );
    expect(sh('docker run -q alpine sh -c "cat /a; echo {a..c}"')).toContain("cat: can't open '/a': No such file or directory\n");
    expect(sh(String.raw`docker exec box sh -c 'echo -e "a\nb" {a,b}'`)).toBe('-e a\nb {a,b}\n');
    expect(sh('echo exit | docker run -it -h box -w /tmp ubuntu')).toContain('root@box:/tmp# ');
  });

  test('exec takes its user from the passwd file of the container', () => {
    sh('docker run -d --name web nginx');
    expect(sh('docker exec -u nginx web sh -c "touch /tmp/a; id -u; stat -c %U /tmp/a"')).toBe('101\nnginx\n');
    expect(sh('docker exec -u anna web id')).toContain('unable to find user anna');
  });

  test('nginx reads its configuration again on SIGHUP', () => {
    sh(
      `docker run -d --name web -p 80:80 nginx; docker exec web sh -c 'echo "server { return 200 new; }" > /etc/nginx/conf.d/default.conf'`,
    );
    expect(sh('docker kill -s HUP web; sleep 1; curl -s localhost', 3)).toBe('web\nnew');
  });

  test('flags after the image replace its command', () => {
    expect(sh('docker run -q ubuntu -it')).toContain('exec: "-it": executable file not found');
    expect(sh('docker run -q nginx -p 80:80')).toContain('exec: "-p": executable file not found');
  });

  test.each([
    ['docker run -q alpine ls /usr/lib', 'does not know all the files in /usr/lib'],
    ['docker run -q alpine find /tmp -exec rm {} +', 'find -exec: Wheelhouse does not simulate'],
    ['docker run -q redis gosu redis id', 'cannot change the user'],
    ['docker run -q nginx curl -s myip.example.net', 'does not simulate the network outside'],
    ['docker run -q --pid host alpine ps', 'only while the container runs'],
    ['docker run -d --name db redis --requirepass a; docker exec db redis-cli hset a b c', 'does not simulate "hset"'],
    ['docker run -d --name db redis; docker exec db redis-cli -a wrong ping', 'does not check the passwords'],
    ['docker run -d -v data:/var/lib/postgresql/data postgres; docker run -v data:/d alpine ls /d', 'all the files in /d.'],
    ['docker run -d --name db -v /srv/a.conf:/etc/redis.conf redis; docker logs db', '/etc/redis.conf, so it has no effect'],
    ['docker run -d --name es elasticsearch:8.15.0; docker logs es', 'only partly simulates'],
    ['docker run -d -p 80:80 student/site; curl -I localhost/none', 'Server: Wheelhouse (a stand-in for'],
    ['docker create --name web nginx; docker cp web:/etc/issue .', 'does not simulate the contents of /etc/issue'],
    ['docker pull student/site', 'pulls a stand-in HTTP server'],
    ['docker pull nginx:alpine; docker images', 'one rough download size'],
    ['docker run -d --name dns -p 53:53/udp -p [::1]:80:80 nginx; docker port dns', '[::1]:80\n53/udp -> 0.0.0.0:53\nWheelhouse lists UDP'],
    ['docker run -p 192.0.2.1:80:80 nginx', 'cannot assign requested address'],
    ['docker run -m 100m --memory-swap 1g alpine true', 'does not simulate swap'],
    ['docker run -m 100m --memory-swap 50m alpine', 'Minimum memoryswap limit'],
    ['docker create --name box -m 100m alpine; docker update -m 1g box', 'update the memoryswap at the same time'],
    ['docker network create plain; docker run --network plain --ip 172.19.0.9 alpine', 'with user configured subnets'],
    ['docker run --dns-option timeout:1 alpine cat /etc/resolv.conf', 'options timeout:1'],
    ['docker run --rm=0 --name box alpine true; docker ps -a', 'Exited (0)'],
    ['docker run -d --name box alpine sleep 99; docker kill -s HUP box', 'does not simulate this signal'],
    ['docker create --mount type=bind,src=/var/log/app,dst=/logs alpine', 'does not know whether /var/log/app exists'],
    ['docker pull mcr.microsoft.com/windows/servercore:ltsc2022', 'no matching manifest for linux/amd64'],
    ['docker run ubuntu sh -c "useradd -r app; id -u app"', '999'],
    ['docker run --cap-add NET_ADMN alpine', 'unknown capability: "NET_ADMN"'],
    ['docker run --dns dns.example alpine', 'IP address is not correctly formatted'],
    ['docker run -v /srv/nginx.conf:/etc/nginx/nginx.conf nginx', 'not a directory'],
  ])('%s says "%s"', (line, text) => {
    expect(sh(line, 30)).toContain(text);
  });
});

describe('images', () => {
  test('the history shows build arguments, except those of a proxy', () => {
    const lines = ['FROM alpine', 'ARG KEY', 'ARG NONE', 'RUN echo $HTTP_PROXY ${NONE-unset}', 'ENV COPY=$KEY'];
    expect(build(lines, '--build-arg KEY=secret --build-arg HTTP_PROXY=proxy')).toContain('# proxy unset\n');
    expect(sh('docker history --no-trunc --format {{.CreatedBy}} app')).toMatch(/^ENV COPY=secret\nRUN \|1 KEY=secret echo /);
  });

  test('inspect shows MAINTAINER, VOLUME, LABEL and EXPOSE', () => {
    expect(build(['FROM nginx', 'MAINTAINER Anna', 'VOLUME /data', 'EXPOSE 53/udp', 'STOPSIGNAL HUP'], '-q')).toContain(
      'does not simulate STOPSIGNAL',
    );
    expect(sh('docker inspect -f "{{.Author}} {{.Config.Volumes}} {{.Config.ExposedPorts}} {{.Config.Labels.maintainer}}" app')).toMatch(
      /^Anna map\[\/data:\{\}\] map\[53\/udp:\{\} 80\/tcp:\{\}\] NGINX/,
    );
    expect(sh('docker create app > /dev/null; docker volume ls -q')).toMatch(/^[0-9a-f]{64}\n$/);
  });

  test('COPY matches a set of characters, and a build names what it does not check', () => {
    sh('touch a1.js ab.js');
    expect(build(['FROM alpine', 'COPY a[0-9].js /app/', 'RUN echo /app/*'])).toContain('# /app/a1.js\n');
    expect(build(['FROM alpine', 'RUN apk add curl=1.0'])).toContain('does not check the versions');
    expect(build(['FROM student/base'])).toContain('does not know the contents of student/base');
  });

  test('a command in the shell form does not get the stop signal', () => {
    build(['FROM nginx', 'CMD nginx -g "daemon off;"']);
    expect(sh('docker run -d --name web app > /dev/null; docker stop web; docker wait web')).toBe('web\n137\n');
  });

  test('nginx on Alpine has fastcgi.conf, and logs the directives that it ignores', () => {
    const server = 'server { listen 80; location / { include fastcgi.conf; auth_basic off; } }';
    build(['FROM nginx:alpine', `RUN echo '${server}' > /etc/nginx/conf.d/default.conf`]);
    expect(sh('docker run -d --name web app; docker logs web')).toMatch(/does not simulate auth_basic[^]*ready for start up/);
  });

  test('--pull takes the base image from the registry', () => {
    build(['FROM alpine', 'RUN echo pushed > /v'], '-t me/base');
    sh('docker push me/base', 3);
    build(['FROM alpine', 'RUN echo local > /v'], '-t me/base -t unpushed');
    expect(build(['FROM me/base', 'RUN cat /v'])).toContain('# local\n');
    expect(build(['FROM me/base', 'RUN cat /v'], '--pull --progress plain')).toContain('#3 [2/2] RUN cat /v\n#3 pushed\n');
    expect(build(['FROM unpushed'], '--pull')).toContain('pull access denied');
  });

  test('a cache mount outlasts a build, and neither it nor a secret is in the image', () => {
    const append = 'RUN --mount=type=cache,target=/c --mount=type=secret,id=key cat /run/secrets/key >> /c/log; cat /c/log';
    sh('echo one > key', 1);
    build(['FROM alpine', append], '--secret id=key,src=key');
    expect(build(['FROM alpine', 'ENV A=1', append], '--secret id=key,src=key')).toContain('# one\n => => # one\n');
    expect(sh('docker run app sh -c "cat /c/log /run/secrets/key 2> /dev/null | wc -l"')).toBe('0\n');
  });

  test('COPY --link stays cached when an earlier step changes, and prune keeps the layers of images without --all', () => {
    build(['FROM alpine', 'RUN echo 1', 'COPY --link key /']);
    sh('docker builder prune -f', 1);
    expect(build(['FROM alpine', 'RUN echo 2', 'COPY --link key /'])).toContain('CACHED [3/3] COPY');
    sh('docker builder prune -af', 1);
    expect(build(['FROM alpine', 'RUN echo 2', 'COPY --link key /'])).not.toContain('CACHED');
  });

  test('ONBUILD ARG, a variable in VOLUME and -w / take effect', () => {
    build(['FROM alpine', 'WORKDIR /app', 'ENV D=/d', 'VOLUME ["$D"]', 'ONBUILD ARG X=5', 'ONBUILD RUN echo x$X']);
    expect(sh('docker run -w / app pwd; docker inspect -f {{.Config.Volumes}} app')).toBe('/\nmap[/d:{}]\n');
    expect(build(['FROM app'])).toContain('# x5\n');
  });

  test('a release of Ubuntu is one image under its version and its name', () => {
    expect(sh('docker pull -q ubuntu:22.04 > /dev/null; docker pull -q ubuntu:jammy > /dev/null; docker rmi ubuntu:22.04')).toBe(
      'Untagged: ubuntu:22.04\n',
    );
  });

  test('an image can be removed by its digest', () => {
    expect(sh('docker pull -q nginx; docker rmi nginx@$(docker images --format {{.Digest}} nginx:latest)')).toContain(
      'Untagged: nginx:latest\n',
    );
  });
});

test('the terminal sorts sizes, and shows the errors of a substitution', async () => {
  const terminal = new PageTerminal(ONE_NODE);
  expect(await terminal.type("printf '270MB\\n3.1kB\\n30MB\\n' | sort -h")).toBe('3.1kB\n30MB\n270MB\n');
  expect(await terminal.type('echo $(copilot --version)')).toContain('needs an account with a cloud provider');
});
