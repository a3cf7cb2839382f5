// A session as it is saved and shared (docs/formats.md). Links outlive releases, so only optional fields may be added.
import type { SavedText } from '#lib/base/languages.ts';
import type { NamedCause } from './cluster-cause.ts';
import type { UserInput, WorldConfig } from './inputs.ts';

/** Hashes of the user's pods and Services. */
export interface WorkloadDigest {
  /** Covers names, nodes and cluster IPs. */
  readonly placement: number;
  /** Also covers each pod's phase, readiness and termination. */
  readonly status: number;
}

/** The moment after `position` deliveries, at `atUs`. */
export interface SessionMoment {
  readonly position: number;
  readonly atUs: number;
  /** A hash of the history so far. A different hash in a replay means that it sent different messages. */
  readonly fingerprint?: number;
  /** Format 2: identifies the moment when the fingerprint no longer matches. */
  readonly digest?: WorkloadDigest;
}

/** An input and the moment when it was submitted. */
export interface SessionInput extends SessionMoment {
  readonly input: UserInput;
  /** In a federation: the cluster that the user had entered. */
  readonly cluster?: string;
  /** The input had no effect, because it no longer applied in a diverged replay. */
  readonly skipped?: true;
  /** The input made the simulator throw, so replays do not run it. It is also `skipped`. */
  readonly disabled?: true;
  /** For `requestSend` and `requestEnd`: the index of the request among the inputs. */
  readonly requestIndex?: number;
  /** For each current resource version in the input: the etcd key of its object. */
  readonly versionKeys?: Readonly<Record<string, string>>;
}

/** Everything that is saved or shared. Replaying it gives the same cluster. */
export interface SavedSession {
  /** The session format, which is also in `config.format` from 2 on. */
  readonly version: 1 | 2;
  readonly config: WorldConfig;
  readonly inputs: readonly SessionInput[];
  /** The indexes of the commands that failed. The first release did not record them. */
  readonly failed?: readonly number[];
  /** The playhead's position and clock. */
  readonly position: number;
  readonly nowUs: number;
  /** The playhead when the worker saved. A closing page may record a later playhead, but without a fingerprint. */
  readonly savedAt?: SessionMoment;
  /** In a federation: the cluster that the views show. */
  readonly cluster?: string;
  /** External clients have already received responses from beyond the playhead. */
  readonly ahead?: true;
  /** Secret values were replaced when it was shared. The worker does not save this again, so the page says it only once. */
  readonly hasStandIns?: true;
  /** Written and read by the page. It has no effect on the replay. */
  readonly demo?: SavedDemo | undefined;
  readonly sheet?: SavedSheet | undefined;
}

/** A Markdown file that is played in this cluster, and how far. Steps and chapters are counted from 0. */
export interface SavedSheet {
  readonly name: string;
  readonly text: string;
  /** The chapter on screen. */
  readonly chapter: number;
  /** The page of a slide that has several, counted from 0. */
  readonly page?: number | undefined;
  /** The step that the clicker runs next. */
  readonly next: number;
  /** The steps that have been run, in order, each with the cluster's clock just before it. */
  readonly runs: readonly { readonly step: number; readonly atUs: number }[];
  /** The steps whose files have been written. */
  readonly written: readonly number[];
  /** Absent in a sheet of release 1.4.0, whose steps are those that its reader found. */
  readonly reading?: SheetReading | undefined;
  /** The pictures that the text names and that came with it. */
  readonly pictures?: readonly SheetPicture[] | undefined;
}

/** It has either `data` or a `problem`. */
export interface SheetPicture {
  /** The path by which the text names it. */
  readonly source: string;
  /** A data URL in base64. */
  readonly data?: string;
  readonly problem?: 'unreadable' | 'tooLarge' | 'leftOut';
}

/** How a sheet's text is read into steps. The text itself is never changed. */
export interface SheetReading {
  /** The revision of the rules that found the steps. Absent for the first. */
  readonly revision?: number | undefined;
  /** The ids of the parts whose reading the user has reversed. */
  readonly corrections: readonly string[];
  /** The files that came with the sheet's folder, and that no block may overwrite. */
  readonly keptFiles: readonly string[];
}

/** A teacher's text is in one language, while built-in demos have those of their release. Always rendered as plain text. */
export type DemoText = string | SavedText;

/** The state of the page during a chapter. */
export interface ChapterScene {
  /** A view's id. Unknown ids are ignored. */
  readonly view?: string | undefined;
  /** One of the view's pictures. Unknown ids are ignored. */
  readonly section?: string | undefined;
  /** The layers of the Cluster view that are switched on. Unknown names are ignored. */
  readonly layers?: readonly string[] | undefined;
  /** The layers that stay off although they would come by themselves, and perhaps `lanes`, `visitors` or `services`. */
  readonly without?: readonly string[] | undefined;
  /** The index of the input with which the lanes and the ghosts begin; by default that of the last action. */
  readonly fromInput?: number | undefined;
  /** The event that the Cluster view's arrow is about. An unknown kind is ignored. */
  readonly cause?: NamedCause | undefined;
  /** For the Scheduling view: `namespace/name`. */
  readonly pod?: string | undefined;
  readonly selection?:
    | { readonly type: 'object'; readonly key: string }
    | { readonly type: 'component'; readonly actor: string }
    | undefined;
  /** Shows the Browser tool beside the view. */
  readonly browser?: true | undefined;
  readonly emphasis?: 'spotlight' | 'inspector' | undefined;
  /** The inspector's tab. */
  readonly tab?: string | undefined;
  /** Opens an explorer, at an etcd key or a controller. */
  readonly explorer?: { readonly panel: string; readonly subject?: string | undefined } | undefined;
  /** For the board: `namespace/name`. */
  readonly workload?: string | undefined;
  /** Shows the system namespaces. */
  readonly system?: true | undefined;
  /** The details that the Node view draws; by default all. */
  readonly nodeDetails?: readonly string[] | undefined;
  /** Leaves the host's processes, the PIDs and the image cache out of the Node view. */
  readonly hostProcesses?: false | undefined;
  /** The components that a reader has not met yet, which the view calls by their job. */
  readonly unnamed?: readonly string[] | undefined;
  /** Shows what the chapter's last command has printed. */
  readonly output?: true | undefined;
  /** The caption codes of the story steps that are played; by default all. */
  readonly plays?: readonly string[] | undefined;
  /** Ends a decision, a packet's path or the board's moves at this step, counted from 1. */
  readonly lastStep?: number | undefined;
}

/** A teacher's additions to an action's chapter, or a chapter that they added. */
export interface ChapterMark extends ChapterScene {
  /** The index of the action among the inputs that change something; -1 before the first. */
  readonly action: number;
  /** Identifies the action, so that the mark is not attached to a different action after an undo. */
  readonly actionKey: string;
  /** For an added chapter: how long after the action it starts. `deliveries` applies only while the action's position is `from`. */
  readonly offset?: { readonly from: number; readonly deliveries: number; readonly us: number } | undefined;
  /**
   * The action is part of the chapter before it or, without one, of a set-up that is not played. Releases up to 1.2.0 ignore this field,
   * and show the action as a chapter.
   */
  readonly joined?: true | undefined;
  /** The added chapter is about the command that it begins with, which only reads. */
  readonly read?: true | undefined;
  /** The clicker passes over the chapter, unless the teacher goes deeper. Releases up to 1.5.0 ignore this field. */
  readonly deeper?: true | undefined;
  readonly name?: DemoText | undefined;
  readonly note?: DemoText | undefined;
  readonly question?: DemoText | undefined;
  /** The question's options, for a show of hands. An empty one is not shown. */
  readonly options?: readonly DemoText[] | undefined;
  /** The index of the option that comes true. */
  readonly right?: number | undefined;
  readonly answer?: DemoText | undefined;
  /** The caption at the chapter's end. */
  readonly closing?: DemoText | undefined;
  /** The object keys and actor ids that are highlighted at the chapter's end. */
  readonly subject?: readonly string[] | undefined;
  /** A lesson goal, as YAML. The closing sentence and the subject are shown only if it holds. */
  readonly check?: string | undefined;
  /** The deciding lines of a file, which a slide shows above its picture. */
  readonly lines?: string | undefined;
}

/** The slide after the last chapter. */
export interface DemoSummary {
  readonly title?: DemoText | undefined;
  readonly text?: DemoText | undefined;
  /** The first row has the headings. All rows are equally long. */
  readonly table?: readonly (readonly DemoText[])[] | undefined;
}

export interface SavedDemo {
  readonly title?: DemoText | undefined;
  readonly marks: readonly ChapterMark[];
  readonly summary?: DemoSummary | undefined;
  /** The id of the built-in demo. Cleared when the demo is edited. */
  readonly readyId?: string | undefined;
  /** Set if the demo has been presented since its last edit. Further commands then start a detour. */
  readonly locked?: true | undefined;
  /** During a detour: the session to return to. */
  readonly prepared?: SavedSession | undefined;
}

/** A replay differed from the session as it was saved. */
export interface Divergence {
  /** The number of inputs that no longer applied. */
  readonly skipped: number;
  /** The number of commands that failed only in the replay; absent if none did. */
  readonly missed?: number;
}
