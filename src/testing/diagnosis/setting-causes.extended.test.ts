// Slips in a container's variables and properties files, each beside a sound variant.
import { describe, expect, test } from 'vitest';
import { ProjectCluster, filesOf } from '../open-project.ts';
import { Student, configured, deployment, yamlOf } from './student.ts';

const APP = 'astudent/shop:v1';

function withVariables(image: string, variables: Readonly<Record<string, string>>, name = 'shop'): object {
  return deployment(name, { container: { image, env: Object.entries(variables).map(([key, value]) => ({ name: key, value })) } });
}

describe('a misspelt variable', () => {
  test.each([
    ['postgres:16', 'POSTGRES_PASWORD', 'POSTGRES_PASSWORD', 'problem', {}],
    ['mysql:8.0', 'mysql_root_password', 'MYSQL_ROOT_PASSWORD', 'problem', {}],
    ['mongo:7', 'MONGO_INITDB_ROOT_USER', 'MONGO_INITDB_ROOT_USERNAME', 'problem', { MONGO_INITDB_ROOT_PASSWORD: 'walnut' }],
    ['postgres:16', 'POSTGRES_DATABASE', 'POSTGRES_DB', 'note', { POSTGRES_PASSWORD: 'walnut' }],
    [APP, 'SPRING_DATA_SOURCE_USERNAME', 'SPRING_DATASOURCE_USERNAME', 'note', {}],
    [APP, 'SPRING_PROFILE_ACTIVE', 'SPRING_PROFILES_ACTIVE', 'note', {}],
  ])('of %s, %s, is renamed to %s by the Fix', async (image, found, meant, verdict, others) => {
    const student = new Student();
    await student.apply(yamlOf(withVariables(image, { ...others, [found]: 'shop' })));
    expect(student.findings).toMatchObject([{ verdict, cause: { params: { found, meant } }, fix: meant }]);

    await student.takeFix();
    expect(student.findings).toEqual([]);
  });

  test('from envFrom is marked in its ConfigMap', async () => {
    const student = new Student();
    await student.type('kubectl create configmap shop --from-literal=SPRING_DATASOURCE_USER=shop');
    await student.apply(yamlOf(deployment('shop', { container: { image: APP, envFrom: [{ configMapRef: { name: 'shop' } }] } })));
    expect(student.findings).toMatchObject([{ cause: { code: 'variableOfSpring' }, fields: [{ kind: 'ConfigMap' }] }]);
  });

  test('is not seen in other spellings that work, nor in the names that an application reads itself', async () => {
    const student = new Student();
    const own = { image: APP, env: [{ name: 'SPRING_DATASOURCE_USER', value: 'shop' }] };
    const properties = { 'application.properties': 'spring.datasource.username=${SPRING_DATASOURCE_USER}\n' };
    await student.apply(
      yamlOf(
        withVariables(APP, { 'spring.profiles.active': 'a', SPRING_DATASOURCE_NAME: 'a', SPRING_DATASOURCE2_USERNAME: 'a' }, 'spring'),
        withVariables(APP, { POSTGRES_DATABASE: 'shop', SPRING_DATA_REDIS_SSL: 'true' }, 'client'),
        withVariables('postgres:16', { POSTGRES_PASSWORD: 'a', POSTGRES_DB: 'a', POSTGRES_DATABASE: 'a', POSTGRES_PORT: '5432' }, 'db'),
        ...configured('own', own, properties, { mountPath: '/config' }),
      ),
    );
    expect(student.findings).toEqual([]);
  });
});

describe('a password that ends in a space', () => {
  const PROPERTIES = 'spring.application.name=shop \nspring.datasource.password=walnut \nserver.port=8080\n';
  const NOTE = { verdict: 'note', cause: { code: 'passwordSpace', params: { setting: 'spring.datasource.password' } } };
  const mounted = (name: string, text: string, container?: object): readonly object[] =>
    configured(name, { image: APP, ...container }, { 'application.properties': text }, { mountPath: '/config' });

  test('is marked at its line in a ConfigMap, and the Fix removes the space', async () => {
    const student = new Student();
    await student.apply(yamlOf(...mounted('shop', PROPERTIES)));
    expect(student.findings).toMatchObject([{ ...NOTE, fields: [{ kind: 'ConfigMap', line: 1 }] }]);

    await student.takeFix();
    expect(student.findings).toEqual([]);
  });

  test('is found in a Secret, as a file or as a variable, and is not shown', async () => {
    const student = new Student({ 'application.properties': PROPERTIES, 'db.properties': 'DB_PASSWORD=walnut \n' });
    await student.type('kubectl create secret generic file --from-file=application.properties');
    await student.type('kubectl create secret generic variables --from-env-file=db.properties');
    const container = {
      image: APP,
      envFrom: [{ secretRef: { name: 'variables' } }],
      volumeMounts: [{ name: 'file', mountPath: '/config' }],
    };
    await student.apply(yamlOf(deployment('shop', { container, volumes: [{ name: 'file', secret: { secretName: 'file' } }] })));

    expect(student.findings).toMatchObject([{ cause: { params: { setting: 'DB_PASSWORD' } } }, NOTE]);
    expect(JSON.stringify(student.findings)).not.toContain('walnut');
  });

  test('is found in a file that a build has copied', async () => {
    const Dockerfile = 'FROM eclipse-temurin:21-jre\nCOPY app.jar application.properties /app/\nCMD ["java", "-jar", "/app/app.jar"]\n';
    const student = new Student({ Dockerfile, 'app.jar': '', 'application.properties': PROPERTIES });
    await student.enter(`docker build -t ${APP} .`, `docker push ${APP}`);
    await student.apply(yamlOf(deployment('shop', { container: { image: APP } })));
    expect(student.findings).toMatchObject([NOTE]);
  });

  test.each([
    ['walnut ', 1],
    ['walnut', 0],
  ])('is looked for in the settings of a project, where it is %j', (password, count) => {
    const file = 'project/shop/src/main/resources/application.properties';
    const cluster = new ProjectCluster(
      filesOf({
        'project/k8s/app.yaml': yamlOf(deployment('shop', { container: { image: APP } })),
        'project/shop/pom.xml': '<project><artifactId>shop</artifactId></project>',
        'project/shop/Dockerfile': 'FROM eclipse-temurin:21-jre\nCOPY target/shop.jar /\nCMD ["java", "-jar", "/shop.jar"]\n',
        [file]: `spring.datasource.url=jdbc:mysql://db:3306/shop\nspring.datasource.password=${password}\n`,
      }),
    );
    cluster.applyProject();

    const notes = cluster.findings.filter(({ cause }) => cause?.code === 'passwordSpace');
    expect(notes).toMatchObject(Array.from({ length: count }, () => ({ ...NOTE, fields: [{ source: { file, line: 1 } }] })));
    expect(JSON.stringify(notes)).not.toContain('walnut');
  });

  test('is not seen in a line end, a comment, an escaped space or a property that a variable overrides', async () => {
    const student = new Student();
    const sound = 'a.password = walnut\r\n# b.password=walnut \nc.password=walnut\\ \nd.password= \n';
    const env = [{ name: 'SPRING_DATASOURCE_PASSWORD', value: 'walnut' }];
    await student.apply(yamlOf(...mounted('sound', sound), ...mounted('overridden', PROPERTIES, { env })));
    expect(student.findings).toEqual([]);
  });
});
