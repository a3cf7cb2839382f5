/** Gives a scheduler a new configuration, whose type only the scheduler knows. */
export interface SchedulerConfigure<Configuration = unknown> {
  readonly type: 'scheduler-configure';
  readonly configuration: Configuration;
}
