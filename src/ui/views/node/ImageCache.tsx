import { useTranslation } from 'react-i18next';
import type { CachedImage } from '../../../protocol/index.ts';
import { layerForest, storedBytes, totalBytes } from '../../../view/node/images.ts';
import type { LayerNode } from '../../../view/node/images.ts';
import { formatBytes } from '../../../view/node/units.ts';
import styles from './Panels.module.css';

/** Draws a layer with its child layers stacked above it, so that a shared layer lies under all of its images. */
function Stack({ layer }: { readonly layer: LayerNode }): React.JSX.Element {
  const { t } = useTranslation('node');
  const { createdBy, sizeBytes, imageCount, tags, children } = layer;
  return (
    <li className={styles['stack']}>
      <p className={styles['layer']} title={createdBy} data-testid="image-layer" data-shared={imageCount > 1 || undefined}>
        {tags.map((tag) => (
          <b key={tag}>{tag}</b>
        ))}
        {!tags.includes(createdBy) && <code>{createdBy}</code>}
        {imageCount > 1 && <span>{t('images.shared', { number: imageCount })}</span>}
        <span>{formatBytes(sizeBytes)}</span>
      </p>
      {children.length > 0 && (
        <ul data-branches={children.length > 1 || undefined}>
          {children.map((child) => (
            <Stack key={child.id} layer={child} />
          ))}
        </ul>
      )}
    </li>
  );
}

interface ImageCacheProps {
  readonly images: readonly CachedImage[];
  readonly pulls: readonly string[];
}

export function ImageCache({ images, pulls }: ImageCacheProps): React.JSX.Element {
  const { t } = useTranslation('node');
  const stored = storedBytes(images);
  const saved = totalBytes(images) - stored;
  return (
    <div role="region" className={styles['panel']} aria-label={t('images.title')} tabIndex={0} data-testid="image-cache">
      <div className={styles['heading']}>
        <h2>{t('images.title')}</h2>
        <p>{images.length > 0 ? formatBytes(stored) : t('images.empty')}</p>
      </div>
      <ul className={styles['images']}>
        {pulls.map((image) => (
          <li key={image} className={styles['layer']} data-pulling>
            <b>{image}</b>
            <span>{t('state.pulling')}</span>
          </li>
        ))}
        {layerForest(images).map((layer) => (
          <Stack key={layer.id} layer={layer} />
        ))}
      </ul>
      {saved > 0 && <p className={styles['saving']}>{t('images.saved', { size: formatBytes(saved) })}</p>}
    </div>
  );
}
