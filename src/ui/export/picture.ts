import { PANEL_IDS } from '../frame/layout.ts';
import { openCamera } from './capture.ts';

/** Sharp on a projector and in print. */
const SCALE = 2;

/** Returns the open view and its caption as a PNG. */
export async function viewAsPng(): Promise<Blob> {
  const caption = document.getElementById(PANEL_IDS.narrator)?.querySelector('p')?.textContent;
  const camera = await openCamera(SCALE);
  const canvas = await camera.take(caption).finally(() => camera.close());
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('the browser could not encode the picture'))), 'image/png');
  });
}
