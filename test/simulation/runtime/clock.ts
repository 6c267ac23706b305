import { setImmediate } from "timers/promises";

export const MINUTE = 60;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

export const START = Date.UTC(2027, 0, 1) / 1000;

export interface Timer {
  readonly time: number;
  readonly action: () => void;
}

/** Virtual time. It jumps to the next timer as soon as all code waits. */
export class Clock {
  /** In seconds since 1970. */
  public now = START;

  /** The next timer is the last one. */
  private readonly timers: Timer[] = [];

  public after(seconds: number, action: () => void): Timer {
    const timer = { time: this.now + seconds, action };
    let index = this.timers.length;
    while (index > 0 && this.timers[index - 1].time <= timer.time) {
      index--;
    }
    this.timers.splice(index, 0, timer);
    return timer;
  }

  public cancel(timer: Timer): void {
    const index = this.timers.indexOf(timer);
    if (index >= 0) {
      this.timers.splice(index, 1);
    }
  }

  public sleep(seconds: number): Promise<void> {
    return new Promise((resolve) => this.after(seconds, resolve));
  }

  /** Fires one timer at a time, until the simulation is over or no timer is left. */
  public async run(isOver: () => boolean): Promise<void> {
    await setImmediate();
    while (!isOver() && this.timers.length > 0) {
      const { time, action } = this.timers.pop() as Timer;
      this.now = time;
      action();
      await setImmediate();
    }
  }
}
