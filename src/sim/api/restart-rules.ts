// A container's own rules for restarting.
import type { Container, ContainerRestartRule } from './generated/types.ts';

/** Returns the container's first restart rule that matches the exit code. */
export function matchingRule({ restartPolicyRules }: Container, exitCode: number): ContainerRestartRule | undefined {
  return restartPolicyRules?.find(
    ({ exitCodes }) => exitCodes && (exitCodes.operator === 'In') === (exitCodes.values?.includes(exitCode) ?? false),
  );
}
