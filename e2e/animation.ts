/** Joins screenshots into an animated WebP, as the container specification of that format describes. */

export type Area = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

export interface Frame {
  /** A lossy WebP file of the animation's size, or of the area's. */
  readonly picture: Buffer;
  /** The part that has changed since the previous frame. Its `x` and `y` are even. */
  readonly area?: Area;
  readonly durationMs: number;
}

const HAS_ANIMATION = 2;
const FILE_HEADER_BYTES = 12;

function littleEndian(value: number, bytes: number): Buffer {
  const buffer = Buffer.alloc(bytes);
  buffer.writeUIntLE(value, 0, bytes);
  return buffer;
}

function chunk(name: string, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  return Buffer.concat([Buffer.from(name), littleEndian(body.length, 4), body, Buffer.alloc(body.length % 2)]);
}

function imageChunkOf(picture: Buffer): Buffer {
  const start = picture.indexOf('VP8 ', FILE_HEADER_BYTES) + 8;
  return chunk('VP8 ', picture.subarray(start, start + picture.readUInt32LE(start - 4)));
}

const sizeOf = (width: number, height: number): Buffer => Buffer.concat([littleEndian(width - 1, 3), littleEndian(height - 1, 3)]);

export function animatedWebP(frames: readonly Frame[], width: number, height: number): Buffer {
  const endlessLoop = chunk('ANIM', Buffer.alloc(6));
  const chunks = frames.map(({ picture, durationMs, area = { x: 0, y: 0, width, height } }) => {
    const place = [littleEndian(area.x / 2, 3), littleEndian(area.y / 2, 3), sizeOf(area.width, area.height)];
    return chunk('ANMF', ...place, littleEndian(durationMs, 4), imageChunkOf(picture));
  });
  return chunk('RIFF', Buffer.from('WEBP'), chunk('VP8X', littleEndian(HAS_ANIMATION, 4), sizeOf(width, height)), endlessLoop, ...chunks);
}
