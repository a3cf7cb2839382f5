const indented = (text: string, by: number): string => text.replace(/^(?=.)/gm, ' '.repeat(by));

const column = (name: string, jsonPath: string, type = 'string'): string => `- name: ${name}\n  type: ${type}\n  jsonPath: ${jsonPath}\n`;

const CONDITIONS = `conditions:
  type: array
  items:
    type: object
    required: [type, status, reason, message, lastTransitionTime]
    properties:
      type: {type: string}
      status: {type: string, enum: ["True", "False", Unknown]}
      reason: {type: string}
      message: {type: string}
      observedGeneration: {type: integer, format: int64}
      lastTransitionTime: {type: string, format: date-time}
`;

const PENDING = `  default:
    - {type: Accepted, status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: "1970-01-01T00:00:00Z"}
`;

const PARENT = `group: {type: string, default: gateway.networking.k8s.io}
kind: {type: string, default: Gateway}
namespace: {type: string}
name: {type: string}
sectionName: {type: string}
port: {type: integer, format: int32, minimum: 1, maximum: 65535}
`;

const GRANTED = `group: {type: string}
kind: {type: string}
`;

const HEADERS = `type: array
items:
  type: object
  required: [name, value]
  properties:
    name: {type: string}
    value: {type: string}
`;
const HEADER_CHANGES = `type: object
properties:
  set:
${indented(HEADERS, 4)}  add:
${indented(HEADERS, 4)}  remove:
    type: array
    items: {type: string}
`;
const VALUES = `type: array
items:
  type: object
  required: [name, value]
  properties:
    type: {type: string, enum: [Exact, RegularExpression], default: Exact}
    name: {type: string}
    value: {type: string}
`;
const PATH_CHANGE = `path:
  type: object
  required: [type]
  properties:
    type: {type: string, enum: [ReplaceFullPath, ReplacePrefixMatch]}
    replaceFullPath: {type: string}
    replacePrefixMatch: {type: string}
`;

const CLASS = `spec:
  type: object
  required: [controllerName]
  properties:
    controllerName: {type: string}
    description: {type: string}
    parametersRef:
      type: object
      required: [group, kind, name]
      properties:
        group: {type: string}
        kind: {type: string}
        name: {type: string}
        namespace: {type: string}
status:
  type: object
  default: {}
  properties:
${indented(CONDITIONS + PENDING, 4)}`;

const GATEWAY = `spec:
  type: object
  required: [gatewayClassName, listeners]
  properties:
    gatewayClassName: {type: string, minLength: 1}
    listeners:
      type: array
      minItems: 1
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items:
        type: object
        required: [name, port, protocol]
        properties:
          name: {type: string, minLength: 1}
          hostname: {type: string}
          port: {type: integer, format: int32, minimum: 1, maximum: 65535}
          protocol: {type: string}
          tls:
            type: object
            properties:
              mode: {type: string, enum: [Terminate, Passthrough], default: Terminate}
              certificateRefs:
                type: array
                items:
                  type: object
                  required: [name]
                  properties:
                    group: {type: string, default: ""}
                    kind: {type: string, default: Secret}
                    namespace: {type: string}
                    name: {type: string}
          allowedRoutes:
            type: object
            default: {namespaces: {from: Same}}
            properties:
              kinds:
                type: array
                items:
                  type: object
                  required: [kind]
                  properties:
                    group: {type: string, default: gateway.networking.k8s.io}
                    kind: {type: string}
              namespaces:
                type: object
                default: {from: Same}
                properties:
                  from: {type: string, enum: [All, Selector, Same, None], default: Same}
                  selector: {type: object, x-kubernetes-preserve-unknown-fields: true}
status:
  type: object
  default: {}
  properties:
    addresses:
      type: array
      items:
        type: object
        required: [value]
        properties:
          type: {type: string, default: IPAddress}
          value: {type: string}
${indented(CONDITIONS + PENDING, 4)}    listeners:
      type: array
      items:
        type: object
        required: [name, attachedRoutes, conditions]
        properties:
          name: {type: string}
          attachedRoutes: {type: integer, format: int32}
          supportedKinds:
            type: array
            items:
              type: object
              required: [kind]
              properties:
                group: {type: string, default: gateway.networking.k8s.io}
                kind: {type: string}
${indented(CONDITIONS, 10)}`;

const ROUTE = `spec:
  type: object
  properties:
    parentRefs:
      type: array
      items:
        type: object
        required: [name]
        properties:
${indented(PARENT, 10)}    hostnames:
      type: array
      items: {type: string}
    rules:
      type: array
      default: [{matches: [{path: {type: PathPrefix, value: /}}]}]
      items:
        type: object
        properties:
          name: {type: string}
          matches:
            type: array
            default: [{path: {type: PathPrefix, value: /}}]
            items:
              type: object
              properties:
                path:
                  type: object
                  default: {type: PathPrefix, value: /}
                  properties:
                    type: {type: string, enum: [Exact, PathPrefix, RegularExpression], default: PathPrefix}
                    value: {type: string, default: /}
                method: {type: string, enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH]}
                headers:
${indented(VALUES, 18)}                queryParams:
${indented(VALUES, 18)}          filters:
            type: array
            items:
              type: object
              required: [type]
              properties:
                type: {type: string, enum: [RequestHeaderModifier, ResponseHeaderModifier, RequestRedirect, URLRewrite]}
                requestHeaderModifier:
${indented(HEADER_CHANGES, 18)}                responseHeaderModifier:
${indented(HEADER_CHANGES, 18)}                requestRedirect:
                  type: object
                  properties:
                    scheme: {type: string, enum: [http, https]}
                    hostname: {type: string}
${indented(PATH_CHANGE, 20)}                    port: {type: integer, format: int32, minimum: 1, maximum: 65535}
                    statusCode: {type: integer, enum: [301, 302, 303, 307, 308], default: 302}
                urlRewrite:
                  type: object
                  properties:
                    hostname: {type: string}
${indented(PATH_CHANGE, 20)}          backendRefs:
            type: array
            items:
              type: object
              required: [name]
              properties:
                group: {type: string, default: ""}
                kind: {type: string, default: Service}
                namespace: {type: string}
                name: {type: string}
                port: {type: integer, format: int32, minimum: 1, maximum: 65535}
                weight: {type: integer, format: int32, minimum: 0, maximum: 1000000, default: 1}
status:
  type: object
  required: [parents]
  properties:
    parents:
      type: array
      items:
        type: object
        required: [parentRef, controllerName, conditions]
        properties:
          parentRef:
            type: object
            required: [name]
            properties:
${indented(PARENT, 14)}          controllerName: {type: string}
${indented(CONDITIONS, 10)}`;

const GRANT = `spec:
  type: object
  required: [from, to]
  properties:
    from:
      type: array
      minItems: 1
      items:
        type: object
        required: [group, kind, namespace]
        properties:
${indented(GRANTED, 10)}          namespace: {type: string}
    to:
      type: array
      minItems: 1
      items:
        type: object
        required: [group, kind]
        properties:
${indented(GRANTED, 10)}          name: {type: string}
`;

interface Names {
  readonly kind: string;
  readonly plural: string;
  readonly short?: string;
  readonly scope?: string;
}

function definition({ kind, plural, short, scope = 'Namespaced' }: Names, columns: string, properties: string): string {
  const hasStatus = properties.includes('\nstatus:');
  return `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ${plural}.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/4530
spec:
  group: gateway.networking.k8s.io
  scope: ${scope}
  names:
    kind: ${kind}
    plural: ${plural}
    singular: ${kind.toLowerCase()}
${short === undefined ? '' : `    shortNames: [${short}]\n`}    categories: [gateway-api]
  versions:
    - name: v1
      served: true
      storage: true
${hasStatus ? '      subresources:\n        status: {}\n' : ''}      additionalPrinterColumns:
${indented(columns + column('Age', '.metadata.creationTimestamp', 'date'), 8)}      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
${indented(properties, 12)}`;
}

/**
 * Minimal CRDs for the Gateway API's standard channel: the four kinds that HTTP needs, with the fields that the simulated controller
 * supports. The upstream manifest also works.
 */
export const GATEWAY_API = [
  definition(
    { kind: 'GatewayClass', plural: 'gatewayclasses', short: 'gc', scope: 'Cluster' },
    column('Controller', '.spec.controllerName') + column('Accepted', '.status.conditions[?(@.type=="Accepted")].status'),
    CLASS,
  ),
  definition(
    { kind: 'Gateway', plural: 'gateways', short: 'gtw' },
    column('Class', '.spec.gatewayClassName') +
      column('Address', '.status.addresses[*].value') +
      column('Programmed', '.status.conditions[?(@.type=="Programmed")].status'),
    GATEWAY,
  ),
  definition({ kind: 'HTTPRoute', plural: 'httproutes' }, column('Hostnames', '.spec.hostnames'), ROUTE),
  definition({ kind: 'ReferenceGrant', plural: 'referencegrants', short: 'refgrant' }, '', GRANT),
].join('---\n');
