// The wordings by which a sheet's sentences speak about its code, in English and Chinese.

const anyOf = (...patterns: readonly RegExp[]): RegExp => new RegExp(patterns.map(({ source }) => source).join('|'), 'i');

/** The words after which a verb is an instruction, and not a description. */
const BEFORE_VERB = anyOf(
  /^|[,;:] /,
  /\b(?:and|then|now|please|first|next|finally|just|to) /,
  /\b(?:let['’]?s|let us|we|you|must|should|can|will|['’]ll) /,
);

const instruction = (verbs: RegExp): RegExp => new RegExp(String.raw`(?:${BEFORE_VERB.source})(?:${verbs.source})\b`);

export const EDITS = anyOf(
  instruction(/edit|modify|change|uncomment|comment out/),
  instruction(/(?:copy|delete) (?:all |the )+(?:contents?|lines?)|make (?:\w+ ){1,2}changes?/),
  /修改|编辑|更改|改为|改成/,
);

/** These may also describe what the next command does, as in "update the Deployment". */
export const MAY_EDIT = anyOf(
  instruction(/update|add|append|insert|replace|remove|set|increase|decrease|adjust|fix/),
  /添加|增加|加上|加入|更新|替换|去掉|调整/,
);

/** 应用 alone mostly means "application". */
export const APPLIES = anyOf(
  instruction(/(?:re-?)?(?:apply|deploy)/),
  /(?:重新|再次|然后|并)(?:应用|部署)|应用(?:该|此|这|上|一下|配置|文件|清单)/,
  /(?:应用|部署)[^，。]{0,30}\.ya?ml|apply/,
);

/** A sentence with these asks for no change, whichever verbs it has. Chinese verbs have no form that tells an instruction. */
export const ASKS_NO_CHANGE = anyOf(
  /(?:\b(?:not|never|without|no need to)|n['’]t) (?:\w+ ){0,2}(?:edit|modify|change|apply)/,
  /(?:不要|不用|无需|不需要|不能|不可|有|临时)(?:修改|编辑|更改)/,
  /(?:修改|更改)(?:的|了|后的|方式|[^，。]{0,12}会)/,
);

export const MENTIONS_FILE = /\b(?:files?|manifests?|ya?ml)\b|文件|清单|yaml/i;

/** "in pod.yaml" and "pod.yaml 中". */
export const WITHIN_FILE = anyOf(/\b(?:in|to|of|from) (?:the |your )?(?:file )?\S+\.\w+/, /\.\w+ ?(?:文件)?[中里]/);

export const CREATES_FILE = /\b(?:create|save|write|paste|copy|put|named|called)\b|创建|新建|保存|编写|写入|添加文件/i;

export const ANNOUNCES_OUTPUT = anyOf(
  /\b(?:outputs?|similar to|(?:should|will|'ll) (?:see|get)|looks? like|results?|prints?|response|returns?)\b/,
  /输出|结果|显示|返回/,
);

const NEGATION = /do not|don['’]t|never|no need to|not (?:need|have) to|should not|shouldn['’]t|must not/;

export const FORBIDS = anyOf(
  new RegExp(String.raw`(?<!\bif (?:you|we) )\b(?:${NEGATION.source}) (?:actually |ever )?(?:run|execute|type|do this|try this)\b`),
  /(?:不要|请勿|切勿|不用|无需|不需要|不必|千万别)(?:再|真的)?(?:执行|运行)/,
  /\b(?:avoid (?:running|using)|would be (?:a mistake|wrong|dangerous)|(?:wrong|incorrect|bad) (?:way|example|command)|what not to do)\b/,
  /错误(?:的)?(?:示范|示例|做法|写法|用法)|反例|(?:禁止|避免)(?:执行|运行)/,
);

export const ABOUT_PREVIOUS = /\b(?:above|previous|that command)\b|上面|上述|以上/i;

/** A warning about something else names it, as in "Do not run kubectl delete yet", or goes on to the right way. */
export const ABOUT_OTHER = anyOf(
  /\b(?:run|execute|type) (?:kubectl|helm|docker|pods?|containers?|as)\b/,
  /\binstead\b|而是/,
  ABOUT_PREVIOUS,
);

export const OFFERS_ALTERNATIVE = anyOf(
  /^\(?(?:or|alternatively|as an alternative|equivalently)\b|\b(?:is|are) equivalent to\W*$/,
  /^或者?(?:[:：，,]|$|使用|用|通过|执行)|(?:等价于|等同于|相当于)\W*$/,
  // The terminal is a Unix shell.
  /^(?:(?:on|for|in|if you (?:use|are on|are using)) )?(?:windows|powershell)\b(?!.*(?:linux|mac))/,
);

export const LEAVES_SHELL = anyOf(
  /\b(?:another|new|second|separate|other|different) (?:terminal|shell|tab|window)/,
  /\b(?:exit|leave|quit|log out of|disconnect from) (?:from |out of )?(?:the |this |your )?(?:[\w'-]+ )?(?:pod|container|shell|session)/,
  /\bback (?:on|in|at|to) (?:your|the) (?:own |local )?(?:machine|host|laptop|terminal)|\bctrl[ +-]+d\b/,
  /退出|(?:另一个|另外一个|新的?|新开一?个?|另开一?个?)(?:终端|窗口)|宿主机/,
);

/** "The general form is:" or "语法如下：". */
export const SHOWS_SYNTAX = /\b(?:syntax|general (?:form|format|pattern)|usage)\b|语法|命令格式|一般形式|基本格式/i;

/** The words that make a sentence something other than a plain instruction: a warning, a condition, a choice or an example. */
export const HEDGES = anyOf(
  /\b(?:not|never|avoid|without|if|when|whenever|once|unless|would|could|might|may|or|either|instead|optional(?:ly)?)\b|n['’]t\b/,
  /\b(?:later|earlier|previous(?:ly)?|already|ran|usually|normally|example|e\.g|such as|like|hint|tip)\b|[?？]/,
  /不要|不用|不必|无需|不能|请勿|切勿|避免|如果|若|或|例如|比如|可选|也可|稍后|以后|之前|刚才|已经|通常|提示|时[，,]/,
);

/** The words before a command that tell the reader to run it: "Then run", "List the pods with" or "请执行命令". */
export const ORDERS_COMMAND = anyOf(
  /(?:^|[,;:] |\b(?:and|then|now|please|first|next|finally) )(?:run|execute|type|enter)(?: the| this)?(?: following)?(?: command)?:?$/,
  /^(?:(?:now|then|next|first|finally),? )?(?:create|apply|deploy|check|verify|confirm|list|inspect|scale|expose|label|delete|start)\b.*\b(?:with|via|using|running)(?: the command)?:?$/,
  /(?:^|[，,：:]|请|然后|先|再|接着|最后)(?:执行|运行|输入)(?:以下|如下|下面的?)?(?:命令)?[:：]?$/,
);

/** In a numbered step, these are enough: "You can confirm that via", "List the pods:" or "使用". */
export const LEADS_TO_COMMAND = anyOf(
  /\b(?:run|running|execute|executing|type|typing|enter|try|use|using|with|via)(?: the)?(?: command)?$|[:：]$/,
  /(?:执行|运行|输入|用|通过)(?:命令)?$/,
);

/** "Then apply it" or "请部署", but not "the file that we apply" or "应用程序". */
export const ORDERS_APPLYING = anyOf(
  /(?:^|[,;:] |\b(?:and|then|now|please|first|next|finally|let['’]?s) )(?:re-?)?(?:apply|deploy)\b/,
  /(?:^|[，,]|请|然后|先|再次?|并|重新|接着)(?:应用|部署)(?!程序|的|了|后)/,
);

/** The ways to say "apply it" that `APPLIES` lacks: "把它应用到集群" or "create the objects in web.yaml". */
export const APPLIES_TO_CLUSTER = anyOf(
  /(?:应用|部署|提交)到[^，。]{0,12}集群|(?:把它们?|将其|将它们?)(?:应用|部署)|(?:应用|部署)它|^(?:请|先|再)?(?:应用|部署) /,
  instruction(/create (?:the |all )*(?:\w+ ){1,2}(?:from|(?:defined |described )?in)(?= (?:the |this )?(?:file|manifest|\S+\.ya?ml))/),
);

const OBJECTS = /namespaces?|pods?|deployments?|services?|config ?maps?|secrets?|ingress|jobs?|nodes?/.source;

/** "Create a namespace called shop." or "请创建一个命名空间". */
export const CHANGES_OBJECT = anyOf(
  new RegExp(String.raw`^(?:(?:now|then|next|first|finally),? )?(?:create|delete|scale|expose|label|taint) (?:\S+ ){0,3}(?:${OBJECTS})\b`),
  new RegExp(String.raw`^(?:请|先|再|然后|接着)?(?:创建|删除)(?![^，。]*后)[^，。]{0,20}(?:命名空间|节点|${OBJECTS})`),
);
