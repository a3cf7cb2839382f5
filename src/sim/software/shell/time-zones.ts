// A process's time zone, from the TZ variable or /etc/localtime.
import { isTimeZone, zoneOffsetS } from '../../api/time-zone.ts';
import { INSTALLED_IN } from '../../linux/files.ts';
import type { ToolProcess } from '../../linux/process.ts';

export interface LocalZone {
  /** Seconds east of UTC. */
  readonly offsetS: number;
  readonly abbreviation: string;
}

export const UTC: LocalZone = { offsetS: 0, abbreviation: 'UTC' };
const HOUR_S = 3_600;
const HALF_YEAR_S = 182 * 86_400;
const ZONEINFO = '/usr/share/zoneinfo';
/** Images without the tzdata package, and those among them that use musl. */
const LACKS_TZDATA = /(?:^|\/)(?:busybox|alpine|ubuntu|curl)(?:[:@]|$)|(?:^|\/)(?:node|golang):.*alpine/;
const MUSL = /alpine|curl|musl|uclibc/;

/** Standard and summer abbreviations, by zone name and standard offset in hours. Other zones print their offset, as in the tz database. */
const ABBREVIATIONS: readonly (readonly [RegExp, Readonly<Record<string, string>>])[] = [
  [/^(?:Etc\/)?(?:UTC|UCT|Universal|Zulu)$/, { 0: 'UTC' }],
  [/Shanghai|Chongqing|Chungking|Harbin|Taipei|Maca[ou]|^PRC$|^ROC$/, { 8: 'CST' }],
  [/Hong_?[Kk]ong/, { 8: 'HKT' }],
  [/Tokyo|^Japan$/, { 9: 'JST' }],
  [/Seoul|Pyongyang|^ROK$/, { 9: 'KST' }],
  [/Kolkata|Calcutta|Jerusalem|^Israel$/, { 5.5: 'IST', 2: 'IST IDT' }],
  [/Karachi|Jakarta|Manila|Moscow/, { 5: 'PKT', 7: 'WIB', 8: 'PST', 3: 'MSK' }],
  [/London|^GB/, { 0: 'GMT BST' }],
  [/Dublin/, { 0: 'GMT IST' }],
  [/Johannesburg/, { 2: 'SAST' }],
  [/^Europe\/|Cairo|Algiers|Tunis|^[CEW]ET$/, { 0: 'WET WEST', 1: 'CET CEST', 2: 'EET EEST' }],
  [/^Africa\/|GMT/, { 0: 'GMT', 1: 'WAT', 2: 'CAT', 3: 'EAT' }],
  [/Bogota|Lima|Guayaquil|Caracas|Santiago|La_Paz|Manaus/, {}],
  [
    /^(?:America|US|Canada)\/|Honolulu|^[ECMP]ST/,
    { '-4': 'AST ADT', '-5': 'EST EDT', '-6': 'CST CDT', '-7': 'MST MDT', '-8': 'PST PDT', '-9': 'AKST AKDT', '-10': 'HST HDT' },
  ],
  [/^Australia\/|Auckland|^NZ$/, { 8: 'AWST', 9.5: 'ACST ACDT', 10: 'AEST AEDT', 12: 'NZST NZDT' }],
];

/** Formats an offset as `+0800`. */
export function formatOffset(offsetS: number): string {
  const minutes = Math.abs(offsetS) / 60;
  return `${offsetS < 0 ? '-' : '+'}${String(Math.floor(minutes / 60) * 100 + (minutes % 60)).padStart(4, '0')}`;
}

function namedZone(name: string, unixS: number): LocalZone {
  const offsetS = zoneOffsetS(name, unixS);
  const standardS = Math.min(...[-1, -0.5, 0, 0.5].map((halves) => zoneOffsetS(name, unixS + halves * HALF_YEAR_S)));
  const names = ABBREVIATIONS.find(([zones]) => zones.test(name))?.[1][standardS / HOUR_S]?.split(' ');
  return { offsetS, abbreviation: names?.[offsetS > standardS ? 1 : 0] ?? formatOffset(offsetS).replace(/00$/, '') };
}

export function localZone({ environment, files, image, nowUs }: ToolProcess, unixS: number): LocalZone {
  const name = environment.get('TZ')?.replace(/^:/, '').replace(`${ZONEINFO}/`, '');
  if (name === undefined || name === '/etc/localtime') {
    const mounted = files.mounted.find(({ containerPath }) => containerPath === '/etc/localtime')?.subPath.split('zoneinfo/')[1];
    return mounted !== undefined && isTimeZone(mounted) ? namedZone(mounted, unixS) : UTC;
  }
  if (name === '') return UTC;
  const hasTzdata = !LACKS_TZDATA.test(image) || files.isMounted(ZONEINFO) || files.isUserProvided(`${INSTALLED_IN}/tzdata`, nowUs);
  if (hasTzdata && isTimeZone(name)) return namedZone(name, unixS);
  // A POSIX zone such as CST-8 counts hours west of UTC. glibc takes the first letters of any other name as an abbreviation for UTC.
  const [, abbreviation = 'UTC', sign, hours, minutes = 0] = /^([A-Za-z]{3,})(?:([-+]?)(\d\d?)(?::(\d\d))?)?/.exec(name) ?? [];
  if (hours === undefined) return MUSL.test(image) ? UTC : { offsetS: 0, abbreviation };
  return { offsetS: (sign === '-' ? 1 : -1) * (Number(hours) * HOUR_S + Number(minutes) * 60), abbreviation };
}
