// The entry points of CEL, which is downloaded on first use.
export { hasRules } from '../custom/props.ts';
export { runRules, runRulesOnDefault } from '../custom/rule-runs.ts';
export { validateRules } from '../custom/rules.ts';
export { activationOf, compileConditions, compileMutatingPolicy, compilePolicy, withObject } from './admission.ts';
export { compileDeviceSelector, selectsDevice } from './device.ts';
export { CelInitialised, jsonOf, typeNameMismatch } from './initialisers.ts';
export { checkTypes, propsOf } from './type-checking.ts';
