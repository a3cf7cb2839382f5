// The translation between HTTP and API requests, which kubectl and the components do not need.
export { presentEvent, presentStatus, toHttpResponse } from './present.ts';
export { translate } from './request.ts';
