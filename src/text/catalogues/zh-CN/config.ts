export default {
  locked: '只读：config.json 无效或无法加载',
  lockedBody: '该文件可能要求审计变更，因此修复前禁止变更。Conclave 每 10 秒重新检查一次。',
  unknownFields: 'config.json 包含未知字段',
  changed: 'config.json 已修复，并指定了账户的访问方式',
  changedBody: '请重新登录以进行变更。',
  unreachable: 'Web 服务器未响应对该文件的请求。',
  late: 'Web 服务器未在 5 秒内返回该文件。',
  status: 'Web 服务器返回了状态码 {{status}}，而不是该文件。文件不存在时必须返回 404。',
  page: 'Web 服务器返回了网页而不是该文件，可能是代理的登录页。文件不存在时必须返回 404。',
  empty: '文件为空。没有设置时，内容必须为 {}。',
  notUnicode: '该文件既不是 UTF-8，也不是带字节顺序标记（BOM）的 UTF-16。请另存为 UTF-8。',
  noObject: '文件内容必须是单个 JSON 对象。',
  comment: '第 {{line}} 行有注释，JSON 不支持注释。',
  trailingComma: '第 {{line}} 行有多余的逗号，JSON 不允许在右括号前使用逗号。',
  noJson: '文件不是有效的 JSON：{{detail}}。',
  wrong: '“{{field}}”无效。',
  missing: '缺少“{{field}}”。',
  unknown: '“{{field}}”已被忽略。',
  maybeAudit: '“{{field}}”是未知字段。如果本意是“audit”，请改用该名称并放在顶层；否则请将其删除。',
  form: {
    servers: '“servers”必须是列表，例如 [{ "name": "Production", "urls": ["wss://nats.example.com"] }]。',
    labels: '标签包含“cluster”、“text”和“colour”：violet、pink、blue、green 或 grey。',
    accountPrefix: '该值必须是字符串，例如 "{account}.$JS.API"。',
    audit:
      '“audit”必须是对象，例如 { "policy": "required" }。“policy”也可以是 "best-effort" 或 "off"，“subject”为可选项。',
    pollBudget:
      '"kibPerSecond" 和 "storedKibPerMinute" 必须是不小于 64 的数字，"timePercent" 必须是 1 到 100 之间的数字。',
    thresholds: '阈值的形式须与其默认值一致：数字（如 1000）、比例（如 "90%"）或时长（如 "5m"）。',
    allowWriting: '该值必须是 true 或 false，不带引号。',
    streaming:
      '“streaming”必须是列表，例如 [{ "name": "Orders", "urls": ["wss://stan.example.com"], "monitors": ["https://stan-0.example.com:8222"] }]。名称不能重复，地址不能包含凭据，监控地址不能带路径。',
    embed:
      '“embed”必须是对象，例如 { "origins": ["https://cloud.example.com"] }。每个源都必须完整且为小写，不含通配符、路径、末尾的“/”或默认端口。只有 localhost 和 127.0.0.1 可以使用 HTTP。',
  },
} as const;
