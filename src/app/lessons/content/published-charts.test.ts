// The lessons’ charts must also work on a real cluster. Bitnami has removed its images' version tags, and its charts need those images.
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** Earlier revisions of lessons are left out, because they stay as they were for saved attempts. */
const TAUGHT = ['src/app/lessons/content/*.yaml', 'src/app/explainers/**/*.yaml', 'src/app/lectures/ready/*.md', 'docs/{en,zh-CN}/**/*.md'];

const read = (path: string): string => readFileSync(path, 'utf8');

test.each(TAUGHT)('%s teaches no chart or image of Bitnami', (pattern) => {
  const paths = globSync(pattern);

  expect(paths).not.toEqual([]);
  expect(paths.filter((path) => /bitnami/i.test(read(path)))).toEqual([]);
});

test.each(['helm-releases', 'challenge-helm'])('%s installs its chart from the repository that it adds', (id) => {
  const text = read(`src/app/lessons/content/${id}.yaml`);

  expect(text).toContain('run: helm repo add cloudpirates https://cloudpirates-io.github.io/helm-charts\n');
  expect(new Set(text.match(/\w+\/nginx\b/g))).toEqual(new Set(['cloudpirates/nginx']));
});
