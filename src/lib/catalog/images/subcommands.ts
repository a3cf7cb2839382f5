// The subcommands of the programs that well-known images have as their entrypoints. The images have no programs of these names.

/** By the repository without its registry. */
const SUBCOMMANDS: ReadonlyMap<string, string> = new Map([
  ['minio/minio', 'server gateway'],
  ['library/vault', 'server agent'],
  ['hashicorp/vault', 'server agent'],
  ['library/consul', 'agent'],
  ['hashicorp/consul', 'agent'],
  ['keycloak/keycloak', 'start start-dev'],
  ['cockroachdb/cockroach', 'start start-single-node'],
  ['cloudflare/cloudflared', 'tunnel'],
  ['ollama/ollama', 'serve'],
  ['amazon/aws-cli', 's3 sts ecr'],
  ['alpine/git', 'clone'],
  ['bitnami/kubectl', 'get apply create delete rollout'],
]);

/** Whether a word is a subcommand in an image, as `server` is in `quay.io/minio/minio`. */
export function isSubcommand(word: string, repository: string): boolean {
  const name = repository.slice(repository.indexOf('/') + 1);
  return SUBCOMMANDS.get(name)?.split(' ').includes(word) ?? false;
}
