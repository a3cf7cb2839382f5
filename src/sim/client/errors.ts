import type { ApiResponse } from '../wire/api.ts';
import { failure } from '../api/status.ts';

/** Returns the body of an error response as a Status, even if the server sent plain text. */
export function statusOf({ code, body }: ApiResponse): ApiResponse['body'] {
  const { plainText } = body as { readonly plainText?: string };
  return plainText === undefined ? body : (failure(code, ...genericErrorFor(code, plainText.trim())) as unknown as ApiResponse['body']);
}

/** Returns the reason and message that client-go generates for a response that is not a Status (NewGenericServerResponse). */
function genericErrorFor(code: number, text: string): readonly [string, string] {
  switch (code) {
    case 400:
      return ['BadRequest', 'the server rejected our request for an unknown reason'];
    case 401:
      return ['Unauthorized', 'the server has asked for the client to provide credentials'];
    case 403:
      return ['Forbidden', text];
    case 405:
      return ['MethodNotAllowed', 'the server does not allow this method on the requested resource'];
    case 429:
      return ['TooManyRequests', 'the server has received too many requests and has asked us to try again later'];
    case 503:
      return ['ServiceUnavailable', 'the server is currently unable to handle the request'];
    case 504:
      return ['Timeout', 'the server was unable to return a response in the time allotted, but may still be processing the request'];
    default:
      return code >= 500
        ? ['InternalError', `an error on the server (${JSON.stringify(text)}) has prevented the request from succeeding`]
        : ['NotFound', 'the server could not find the requested resource'];
  }
}

/** Builds a synthetic response for a network error. The code is 0 because there is no HTTP status. */
export function noResponse(requestId: number, reason: string, message: string): ApiResponse {
  const body = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', reason, message, code: 0 };
  return { type: 'api-response', requestId, code: 0, body, warnings: [] };
}

export const connectionClosed = (requestId: number): ApiResponse => noResponse(requestId, 'EOF', 'unexpected EOF');
