// Installs the standard add-ons into a new cluster (models `kubeadm init phase addon`).
import { gvrOf } from './api/kind.ts';
import { byKind } from './api/kinds/index.ts';
import type { ApiObject } from './api/meta.ts';
import type { ApiClient } from './client/client.ts';
import { kubeadmIdentity } from './client/kubeadm-identity.ts';
import { createRequest } from './client/requests.ts';
import type { Context } from './kernel/actor.ts';
import type { KubernetesVersion } from '#lib/kubernetes/version.ts';

const RETRY_US = 500_000;
const CREATED = 201;
const EXISTS = 409;

/** An object to create. Serves as both the request tag and the retry timer. */
export interface Install {
  readonly type: 'install';
  readonly object: ApiObject;
}

export function install<T>(client: ApiClient<T | Install>, wanted: Install, kubernetes: KubernetesVersion, ctx: Context): void {
  const { apiVersion, kind: name, metadata } = wanted.object;
  const kind = byKind(apiVersion, name);
  if (!kind) throw new Error(`an addon brings an object that no API serves: ${apiVersion} ${name}`);
  client.request(ctx, createRequest(gvrOf(kind), wanted.object, metadata.namespace ?? ''), wanted, kubeadmIdentity(kubernetes));
}

/** Retries a failed create, because the API server may not have been ready yet. */
export function afterInstall(wanted: Install, code: number, ctx: Context): void {
  if (code !== CREATED && code !== EXISTS) ctx.after(RETRY_US, wanted);
}
