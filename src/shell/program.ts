/**
 * A program of the page's prompt, a node or a container. `Host` is what it needs of the process that runs it, and `name` is the name by
 * which it was called. By default it returns its exit code, or undefined to leave the command to the next program of that name.
 */
export type Program<Host, Result = number | undefined> = (args: readonly string[], host: Host, name: string) => Result;
