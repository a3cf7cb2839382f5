export { elasticsearch } from './elasticsearch.ts';
export { fluentd } from './fluentd.ts';
