// The rules about permissions, admission policies and Secrets.
export { bindingFindings, policyBindingFindings, roleFindings } from './access-findings.ts';
export { secretFindings } from './secret-findings.ts';
