/** The user's ticks. */
export interface Choices {
  readonly hasSecretValues: boolean;
  readonly hasOtherFiles: boolean;
}

export const DEFAULT_CHOICES: Choices = { hasSecretValues: false, hasOtherFiles: false };
