/** A Vitest reporter that prints how far the run is. Vitest's own counter appears only when it writes to a terminal. */
const INTERVAL_MS = 15_000;

export default class ProgressReporter {
  finishedFiles = 0;
  finishedTests = 0;

  onTestRunStart(files) {
    const print = () => console.log(`Progress: ${this.finishedFiles} of ${files.length} files, ${this.finishedTests} tests`);
    this.timer = setInterval(print, INTERVAL_MS).unref();
  }

  onTestCaseResult() {
    this.finishedTests++;
  }

  onTestModuleEnd() {
    this.finishedFiles++;
  }

  onTestRunEnd() {
    clearInterval(this.timer);
  }
}
