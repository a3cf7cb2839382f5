// Subjects, their bindings, and each role as a grid of verbs and resources.
import { useTranslation } from 'react-i18next';
import type { AccessRole, Named } from '#protocol/index.ts';
import { useViews } from '#app/state/views.ts';
import { accessLinks } from '#app/scenes/apps/topics.ts';
import { useAnswer } from '#app/ui/actions/useAnswer.ts';
import { type CardProps, Note, ObjectCard, Row } from '#app/ui/diagram/Card.tsx';
import { Empty, cardProps } from '../parts.tsx';
import { KindIcon } from '#app/ui/diagram/icons.tsx';
import { Topic, TopicPod } from './Topic.tsx';

const CELLS = { no: ['·'], yes: ['✓', 'good'], some: ['(✓)', 'good'], refused: ['✕', 'bad'], used: ['✓', 'now'] } as const;

function AccessCard({ object, children, ...rest }: CardProps & { readonly object: Named }): React.JSX.Element {
  const { t } = useTranslation('apps');
  const { kind, namespace, name, missing } = object;
  const isPerson = kind === 'User' || kind === 'Group';
  const scope = namespace === '' ? t('clusterWide') : t('roles.in', { namespace });
  return (
    <ObjectCard {...cardProps(object)} name={name || t('roles.none')} {...(isPerson && { objectKey: undefined })} {...rest}>
      {name !== '' && !isPerson && <Note tone={missing ? 'bad' : undefined}>{missing ? t('phrase.missing') : scope}</Note>}
      {children}
    </ObjectCard>
  );
}

function Grid({ role: { verbs, rows, moreRows } }: { readonly role: AccessRole }): React.JSX.Element {
  const { t } = useTranslation('apps');
  return (
    <table>
      <tbody>
        <tr>
          <td>{moreRows > 0 && `+${moreRows}`}</td>
          {verbs.map((verb) => (
            <th key={verb} scope="col">
              {verb}
            </th>
          ))}
        </tr>
        {rows.map(({ resource, cells }) => (
          <tr key={resource}>
            <th scope="row">{resource}</th>
            {cells.map((cell, index) => (
              <td key={index} title={t(`roles.cell.${cell}`)} data-tone={CELLS[cell][1] ?? 'soft'} data-cell={cell}>
                {CELLS[cell][0]}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function Roles(): React.ReactNode {
  const { t } = useTranslation('apps');
  const answer = useAnswer({ type: 'appRoles', showSystem: useViews((state) => state.showSystem) }, true);
  if (!answer || answer.subjects.length + answer.roles.length === 0) return answer && <Empty picture="roles" />;
  const { subjects, bindings, roles, request } = answer;
  const none = (kind: string): React.JSX.Element => (
    <ObjectCard isAbsent kind={kind} icon={<KindIcon kind={kind} isAbsent />} name={t('roles.none')} />
  );
  return (
    <Topic picture="roles" links={accessLinks(answer)} more={answer.more}>
      <div>
        {subjects.map((subject) => (
          <AccessCard key={subject.key} object={subject}>
            {subject.pods.map((key) => (
              <TopicPod key={key} podKey={key} size="line" />
            ))}
            {request?.subject === subject.key && (
              <Row tone={request.result === 'refused' ? 'bad' : 'now'} data-testid="access-request" data-result={request.result}>
                {t(`roles.${request.result}`, { action: request.action })}
              </Row>
            )}
          </AccessCard>
        ))}
      </div>
      <div>
        {bindings.map((binding) => (
          <AccessCard key={binding.key} object={binding} highlight={binding.isRefusing ? 'refused' : undefined} />
        ))}
        {bindings.length === 0 && none('RoleBinding')}
      </div>
      <div>
        {roles.map((role) => (
          <AccessCard
            key={role.key}
            object={role}
            highlight={role.rows.some(({ cells }) => cells.includes('refused')) ? 'refused' : undefined}
          >
            {role.name === '' ? <Note>{t('roles.noGrant')}</Note> : role.rows.length > 0 && <Grid role={role} />}
          </AccessCard>
        ))}
        {roles.length === 0 && none('Role')}
      </div>
    </Topic>
  );
}
