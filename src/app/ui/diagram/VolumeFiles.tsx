// The files in a volume, as sheets with their last lines.
import type { VolumeFile } from '#protocol/index.ts';
import styles from './VolumeFiles.module.css';

/** @param lines the number of lines of each file for which there is room */
export function VolumeFiles({ files, lines }: { readonly files: readonly VolumeFile[]; readonly lines: number }): React.JSX.Element {
  return (
    <span className={styles['files']}>
      {files.map(({ path, lastLines }) => (
        <span key={path} className={styles['file']} title={[path, ...lastLines].join('\n')} data-testid="volume-file" data-name={path}>
          <b>{path.replace(/^.*\//, '')}</b>
          <code>
            {lastLines.slice(-lines).map((line, index) => (
              <span key={index}>{line}</span>
            ))}
          </code>
        </span>
      ))}
    </span>
  );
}
