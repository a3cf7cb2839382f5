import { useEffect, useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { ApiExchangeAnswer } from '#protocol/explorers.ts';
import type { HttpRequest } from '#protocol/index.ts';
import { world } from '#app/state/store.ts';
import { discoveryLinks } from '#app/scenes/explorers/examples.ts';
import { headerText, requestText, statusLine } from '#app/scenes/explorers/http.ts';
import { comparedFields, parseJson } from '#app/scenes/explorers/json-sections.ts';
import { Section } from '#app/ui/diagram/explanation/links.tsx';
import { StagesView } from '#app/ui/diagram/explanation/StagesView.tsx';
import { Button } from '#app/ui/kit/Button.tsx';
import styles from './Explorers.module.css';
import { Code, MarkedJson } from './MarkedJson.tsx';
import { RequestRoute } from './RequestRoute.tsx';
import { UrlParts } from './UrlParts.tsx';

interface ExchangeProps {
  readonly http: HttpRequest;
  readonly answer: ApiExchangeAnswer | undefined;
  readonly isPreview: boolean;
  readonly onFollow: (url: string) => void;
}

/** One request, the stages that it passed in the API server, and its response. */
export function Exchange({ http, answer, isPreview, onFollow }: ExchangeProps): React.JSX.Element {
  const { t } = useTranslation('explorers');
  const { user } = http.credentials;
  const stages = answer?.stages ?? [];
  const status = useRef<HTMLParagraphElement>(null);
  const hasResponse = answer?.response !== undefined;
  useEffect(() => {
    if (!hasResponse || isPreview) return;
    // An object's status is the last of its parts, and would otherwise stay out of sight.
    status.current?.parentElement?.querySelector('[data-part=status]')?.scrollIntoView({ block: 'nearest' });
    status.current?.scrollIntoView({ block: 'nearest' });
  }, [hasResponse, isPreview]);
  return (
    <>
      <Section title={t('api.request')}>
        <div className={styles['requestSummary']}>
          <b data-testid="api-sent-method">{http.method}</b>
          <UrlParts url={http.url} testId="api-sent-url" />
          {http.body !== '' && <Code text={http.body} label={t('api.request')} testId="api-sent-body" />}
        </div>
        <div className={styles['rawRequest']} data-control>
          <Code text={requestText(http)} label={t('api.request')} testId="api-request" />
        </div>
        {(isPreview || user !== '') && (
          <p className={styles['note']} data-control>
            {isPreview ? t('api.preview') : t('api.certificate', { user })}
          </p>
        )}
      </Section>
      <Section title={t('api.stages')}>
        <RequestRoute credentials={http.credentials} stages={stages} />
        {stages.length > 0 && (
          <details data-control>
            <summary>{t('api.allStages')}</summary>
            <StagesView explanation={{ about: 'request', stages, code: 0 }} story={undefined} />
          </details>
        )}
      </Section>
      <Section title={t('api.response')}>
        <p
          ref={status}
          className={answer?.response ? styles['status'] : styles['note']}
          role="status"
          data-failed={(answer?.response?.status ?? 0) >= 400 || undefined}
          data-testid="api-status"
        >
          {answer?.response ? statusLine(answer.response.status) : t('api.waiting')}
        </p>
        {answer && <ResponseBody answer={answer} onFollow={onFollow} />}
      </Section>
    </>
  );
}

function ResponseBody({
  answer,
  onFollow,
}: { readonly answer: ApiExchangeAnswer } & Pick<ExchangeProps, 'onFollow'>): React.JSX.Element | null {
  const { t } = useTranslation('explorers');
  const { response, stream, omitted, messageId, stages } = answer;
  const text = response?.body ?? '';
  const json = useMemo(() => (stream ? undefined : parseJson(text)), [stream, text]);
  if (!response) return null;
  const links = discoveryLinks(json);
  // An illustration leaves out the body of a refusal, because the route above it already has its message.
  const isRefusal = stages.some(({ outcome, code }) => outcome === 'refused' && code !== 'NotFound');
  return (
    <div className={styles['form']} data-testid="api-response" data-control={isRefusal || undefined}>
      {stream === 'open' && (
        <div className={styles['row']}>
          <p className={styles['note']}>{t('api.streaming')}</p>
          <Button small look="outlined" onClick={() => void world.input({ type: 'requestEnd', messageId })}>
            {t('api.stop')}
          </Button>
        </div>
      )}
      {links.length > 0 && (
        <div className={styles['links']}>
          <p className={styles['note']}>{t('api.discovery')}</p>
          {links.map((url) => (
            <Button key={url} small look="outlined" onClick={() => onFollow(url)}>
              {url.replace(/^\/apis?\//, '')}
            </Button>
          ))}
        </div>
      )}
      {json !== undefined && <MarkedJson value={json} marked={comparedFields(json)} />}
      {json === undefined && text !== '' && (
        <div data-stream={stream}>
          <Code text={text} label={t('api.response')} />
        </div>
      )}
      {omitted > 0 && <p className={styles['note']}>{t('api.omitted', { omitted })}</p>}
      <details data-control>
        <summary>{t('api.headers')}</summary>
        <Code text={headerText(response.headers)} label={t('api.headers')} />
      </details>
    </div>
  );
}
