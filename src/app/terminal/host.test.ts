import { beforeEach, describe, expect, it } from 'vitest';
import type { CommandLine } from '#protocol/index.ts';
import { parseLine } from '#lib/shell/parser.ts';
import { ShellState, runScript } from './host.ts';
import type { TerminalEnvironment } from './process.ts';
import type { ProgramOutput } from './output.ts';

const PODS = 'NAME   READY\nweb-1  1/1\ndb-1   1/1\nweb-2  0/1\n';

let files: Map<string, string>;
let asked: CommandLine[];
let around: TerminalEnvironment;
let state: ShellState;

/** Answers `get pods` with a table and everything else with its own arguments. */
function answer(line: CommandLine): Promise<ProgramOutput> {
  asked.push(line);
  const [verb] = line.args;
  return Promise.resolve(
    verb === 'drain'
      ? { stdout: '', stderr: 'Error: no\n', exitCode: 1 }
      : { stdout: verb === 'get' ? PODS : `${line.args.join(' ')}\n`, stderr: '', exitCode: 0 },
  );
}

beforeEach(() => {
  files = new Map([
    ['web.yaml', 'kind: Pod\n'],
    ['shop.yaml', 'kind: Service\n'],
  ]);
  asked = [];
  around = {
    kubectl: answer,
    runReadOnly: answer,
    clear: () => undefined,
    say: (key, values) => `${values?.['name'] ?? key}: not here`,
    files: {
      all: () => Array.from(files, ([name, text]) => ({ name, text })),
      write: (name, text) => files.set(name, text),
      remove: (name) => files.delete(name),
      open: (name) => files.set(name, files.get(name) ?? ''),
    },
  };
  state = new ShellState();
});

async function type(text: string, signal = new AbortController().signal, onShown?: (shown: string) => unknown): Promise<string> {
  const parsed = parseLine(text);
  if (parsed.kind !== 'script') throw new Error(parsed.kind);
  let shown = '';
  await runScript(parsed.script, { around, state, signal }, (said) => {
    shown = said.map(({ stdout, stderr }) => stdout + (stderr && `! ${stderr}`)).join('');
    onShown?.(shown);
  });
  return shown;
}

describe('the shell', () => {
  it('runs curl from outside the cluster and pipes its output', async () => {
    expect(await type("curl -H 'Host: a.example' 203.0.113.2 | grep -o Host")).toBe('Host\n');
    expect(asked).toEqual([{ program: 'curl', args: ['-H', 'Host: a.example', '203.0.113.2'], files: [] }]);
  });

  it('accepts kubectl subcommands without the kubectl prefix', async () => {
    for (const line of ['kubectl get pods', 'k get pods', 'get pods']) expect(await type(line)).toBe(PODS);
    expect(asked.map(({ args }) => args.join(' '))).toEqual(['get pods', 'get pods', 'get pods']);
    expect(await type('k9s')).toBe('! k9s: not here\n');
  });

  it('passes text through pipes', async () => {
    expect(await type('get pods | grep web | wc -l')).toBe('2\n');
    expect(await type('drain 2>&1 | grep Error')).toBe('Error: no\n');
    expect(await type('drain | wc -l')).toBe('! Error: no\n0\n');
    expect(await type('get pods -o name | xargs delete')).toBe(`delete ${PODS.split(/\s+/).join(' ').trim()}\n`);
  });

  it('passes kubectl the files that it names, from the editor or from a pipe', async () => {
    await type('kubectl apply -f ./shop.yaml');
    await type('kubectl apply -f .');
    await type('cat web.yaml | kubectl apply -f -');
    await type('kubectl create configmap c --from-file=key=web.yaml');
    expect(asked.map(({ args, files: given }) => [args.join(' '), ...given.map(({ name }) => name)])).toEqual([
      ['apply -f shop.yaml', 'shop.yaml'],
      ['apply -f .', 'web.yaml', 'shop.yaml'],
      ['apply -f -', '-'],
      ['create configmap c --from-file=key=web.yaml', 'web.yaml'],
    ]);
    expect(asked[2]?.files[0]?.text).toBe('kind: Pod\n');
  });

  it('uses the tab of the same name for a URL if there is no web, and reports when there is none', async () => {
    const address = 'https://k8s.io/examples/pods/pod.yaml';
    expect(await type(`kubectl apply -f ${address}`)).toBe('! noDownload: not here\n');
    expect(asked).toEqual([]);
    files.set('pod.yaml', 'kind: Pod\n');
    await type(`kubectl apply -f ${address}; kubectl exec web -- curl -f ${address}`);
    expect(asked.map(({ args }) => args.at(-1))).toEqual(['pod.yaml', address]);
    files.set('a.txt', 'a\n');
    expect(await type('wget https://k8s.io/a.txt -O conf/a.txt; curl -LO https://k8s.io/b.txt; curl -s https://k8s.io/pod.yaml')).toBe(
      '! noDownload: not here\nkind: Pod\n',
    );
  });

  it('filters JSON with jq', async () => {
    files.set('a.json', '{"items":[{"name":"a","size":1,"tags":{"x.y/z":"t"}},{"name":"b","size":3}]}');
    const line = (filter: string): Promise<string> => type(`cat a.json | jq -cr '${filter}'`);
    expect(await line('.items[].name')).toBe('a\nb\n');
    expect(await line('.items[] | select(.size > 2 and .name != "a") | {name, big: .size}')).toBe('{"name":"b","big":3}\n');
    expect(await type("jq --arg name b '.items[] | select(.name == $name).size' a.json")).toBe('3\n');
    expect(await type('jq . a.json | head -3')).toBe('{\n  "items": [\n    {\n');
    expect(await line('.items.name')).toContain('Cannot index array with string "name"');
    expect(await type('jq . missing.json')).toBe('! jq: missing.json: No such file or directory\n');
  });

  it('copies piped text to a file with tee', async () => {
    expect(await type('echo a | tee one.txt | wc -l; echo b | tee -a one.txt')).toBe('1\nb\n');
    expect(files.get('one.txt')).toBe('a\nb\n');
  });

  it('supports directories, and moves and removes files', async () => {
    await type('mkdir -p conf/; echo a > conf/a.txt; echo b > b.txt; mv b.txt conf/; kubectl create configmap c --from-file=conf/');
    expect(asked[0]?.files.map(({ name }) => name)).toEqual(['conf/a.txt', 'conf/b.txt']);
    expect(await type('rm -r conf; ls conf; rm absent')).toBe(
      "! ls: cannot access 'conf': No such file or directory\n! rm: cannot remove 'absent': No such file or directory\n",
    );
    expect(await type('echo said >&2 | wc -c')).toBe('! said\n0\n');
  });

  it('writes redirected output to editor files', async () => {
    expect(await type('export do="--dry-run=client -o yaml"; run web $do > pod.yaml; echo more >> pod.yaml')).toBe('');
    expect(files.get('pod.yaml')).toBe('run web --dry-run=client -o yaml\nmore\n');
    expect(await type('drain > out.txt 2>&1; drain 2>/dev/null; cat out.txt; cat absent')).toBe(
      'Error: no\n! cat: absent: No such file or directory\n',
    );
    expect([...files.keys()]).not.toContain('/dev/null');
  });

  it('expands command substitutions and variables', async () => {
    expect(await type('POD=$(get pods | grep db | cut -d " " -f 1)\necho "Name: $POD"; drain; echo $?')).toBe(
      'Name: db-1\n! Error: no\n1\n',
    );
    expect(await type('drain && echo a || echo b')).toBe('! Error: no\nb\n');
  });

  it('runs for and while loops', async () => {
    expect(await type('for i in {1..2} $(echo c); do\necho "- $i"; done | wc -l; echo $i')).toBe('3\nc\n');
    expect(await type('for f in a-{x,y}; do echo $f; done')).toBe('a-x\na-y\n');
    expect(await type('while ! cat done.txt 2>/dev/null; do seq 2 > done.txt; done')).toBe('1\n2\n');
    expect(await type('until true; do echo never; done')).toBe('');
    expect(parseLine('for i in 1 2; do echo $i;')).toEqual({ kind: 'unfinished' });
  });

  it('supports if, test and aliases', async () => {
    const grade = 'if [ $x -gt 5 ]; then echo many; elif test "$x" = 5; then echo five; else echo few; fi';
    expect(await type(`for x in 9 5 1; do ${grade}; done`)).toBe('many\nfive\nfew\n');
    expect(await type('[ -f web.yaml ] && [ ! -f absent ] && [ -n "$x" ] && echo yes; [ -z "$x" ] || echo no')).toBe('yes\nno\n');
    expect(await type("alias kn='kubectl config set-context --current --namespace'")).toBe('');
    expect(await type('kn dev; alias')).toBe(
      "config set-context --current --namespace dev\nalias kn='kubectl config set-context --current --namespace'\n",
    );
  });

  it('supports read and printf', async () => {
    expect(await type("get pods | tail -n +2 | while read -r name ready; do printf '%-6s|%s\\n' $name $ready; done")).toBe(
      'web-1 |1/1\ndb-1  |1/1\nweb-2 |0/1\n',
    );
    expect(await type('read a b <<< "1 2 3"; echo "$b"; read c')).toBe('2 3\n! read: not here\n');
  });

  it('runs commands with xargs', async () => {
    expect(await type('seq 3 | xargs -n 2 echo a; seq 2 | xargs -I{} echo "<{}>"')).toBe('a 1 2\na 3\n<1>\n<2>\n');
  });

  it('lists the files in a directory', async () => {
    await type('echo a > base/web.yaml');
    expect(await type('ls; ls base; ls ./base/; ls web.yaml; ls nowhere')).toBe(
      "base\nshop.yaml\nweb.yaml\nweb.yaml\nweb.yaml\nweb.yaml\n! ls: cannot access 'nowhere': No such file or directory\n",
    );
  });

  it('edits files in place', async () => {
    await type("sed -i 's/Pod/Job/' web.yaml shop.yaml");
    expect([...files.values()]).toEqual(['kind: Job\n', 'kind: Service\n']);
    expect(await type("seq 9 | sed -n '3,/5/p;$p'; seq 3 | sed -E '2d;s/(3)/<\\1&>/'")).toBe('3\n4\n5\n9\n1\n<33>\n');
  });

  it('streams output through line-buffered filters', async () => {
    const shown: string[] = [];
    const growing: TerminalEnvironment['kubectl'] = (_line, hear) => {
      for (const length of [13, 26, PODS.length]) hear({ stdout: PODS.slice(0, length), stderr: '', exitCode: undefined });
      return Promise.resolve({ stdout: PODS, stderr: '', exitCode: 0 });
    };
    for (const line of ['get pods -w | grep web', 'get pods -w | sort']) {
      const parsed = parseLine(line);
      if (parsed.kind === 'script')
        await runScript(parsed.script, { around: { ...around, kubectl: growing }, state, signal: new AbortController().signal }, (said) =>
          shown.push(said.map(({ stdout }) => stdout).join('')),
        );
    }
    expect(shown).toEqual([
      '',
      'web-1  1/1\n',
      'web-1  1/1\nweb-2  0/1\n',
      'web-1  1/1\nweb-2  0/1\n',
      '',
      '',
      '',
      'NAME   READY\ndb-1   1/1\nweb-1  1/1\nweb-2  0/1\n',
    ]);
  });

  it('repeats a command with watch until interrupted', async () => {
    const control = new AbortController();
    const watching = type('watch -n 1 kubectl get pods', control.signal, (shown) => shown.includes(PODS) && control.abort());
    expect(await watching).toBe(`Every 2.0s: kubectl get pods\n\n${PODS}`);
  });
});

describe('syntax that tutorials use', () => {
  it.each([
    [String.raw`echo "{range .items[*]}{\"\n\"}" a\ b x="" '$y'`, '{range .items[*]}{"\\n"} a b x= $y\n'],
    ['echo a \\\n  --port=8\\\n0 "b\\\nc" \'d\\\ne\'', 'a --port=80 bc d\\\ne\n'],
    ['echo\u3000a\u00a0b a#b $ 100% # comment', 'a b a#b $ 100%\n'],
    ['echo "$(echo ")" | tr ")" x)" `echo y`', 'x y\n'],
    ['x=1; cat <<EOF\na: "$x" \\$x \\"\nb: $(echo "p q" | tr -d " ")\n  EOF\nEOF\necho end', 'a: "1" $x \\"\nb: pq\n  EOF\nend\n'],
    ["cat <<'END-1' | cat\n$same it's \\\nnext\nEND-1", "$same it's \\\nnext\n"],
    ['cat <<-EOF\n\ta\n\tEOF\ncat <<EOF | wc -c\nEOF', 'a\n0\n'],
    ["x=$(cat <<EOF\nit's\nEOF\n); echo $x", "it's\n"],
    ["echo 'cat <<EOF\na\nEOF'", 'cat <<EOF\na\nEOF\n'],
    ['drain &> out.txt; cat out.txt; drain 2>&1 >/dev/null | wc -l', 'Error: no\n1\n'],
    ['! echo a | grep b; echo $?', '0\n'],
    ['echo a b | awk "{print $2}"; echo ~/.kube', 'b\n~/.kube\n'],
    ['j=\'{"a":1,"b":2}\'; export k=$(echo 1 2); echo $j "$k"', '{"a":1,"b":2} 1 2\n'],
    ['echo a & echo b', 'a\nb\n'],
    ['i=0; while [ $i -lt 3 ]; do echo $((i++)) $(echo x); done; echo ${none:-d}', '0 x\n1 x\n2 x\nd\n'],
    ['for i in 1 2 3 4; do case $i in 2) continue;; 4) break;; esac; echo $i; done', '1\n3\n'],
    ['f() { printf "%s|" "$@"; return 3; echo no; }; f "a b" c; echo $?', 'a b|c|3\n'],
    ['x=1; (x=2; echo $x); x=3 true; echo $x $((1/0))', '2\n! sh: divide by zero\n'],
    ['seq 2 | while read n; do kubectl label $n; done', 'label 1\nlabel 2\n'],
  ])('%s', async (line, expected) => expect(await type(line)).toBe(expected));
});

describe('limits', () => {
  it.each([
    'i=0; while [ $i -lt 3 ]; do echo $i; done',
    'until false; do :; done',
    'x=$(while true; do :; done)',
    'f() { while :; do echo a >&2; done; }; f &',
  ])('an interrupt ends %s', async (line) => {
    const control = new AbortController();
    // The timer fires only if the loop returns to the event loop.
    setTimeout(() => control.abort());
    await type(line, control.signal);
    expect(await type('echo $?')).toBe('130\n');
  });

  it('keeps only the end of a loop’s output', async () => {
    const shown = await type('for i in $(seq 1000); do printf "%-2000s\\n" $i; done');
    expect(shown.length).toBeLessThan(400_000);
    expect(shown.trimEnd().endsWith('\n1000')).toBe(true);
  });

  it.each([
    ['x=a; while true; do x=$x$x; done', 'text'],
    ['echo a > f; while true; do cat f f > f; done', 'text'],
    ['echo {1..9999}{1..9999}', 'words'],
    ['f() { f; }; f', 'depth'],
    ['alias a=b b=a; a', 'depth'],
    ['while true; do watch true & done', 'jobs'],
  ])('stops %s', (line, limit) => expect(type(line)).rejects.toMatchObject({ limit }));
});
