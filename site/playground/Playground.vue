<script setup>
import { withBase } from 'vitepress';
import { computed, onMounted, onUnmounted, ref, shallowRef, watch } from 'vue';
import engineUrl from '../.pages/engine.js?url';
import {
  chosen,
  drafts,
  fields,
  hasInput,
  isEdited,
  kind,
  originOfRelease,
  start,
  startFields,
  textOf,
} from './drafts.js';
import { inputEditor, outputViewer } from './editor.js';
// biome-ignore lint/correctness/noUnusedImports: Biome does not read the template
import LinkedText from './LinkedText.vue';

const KINDS = { values: 'Chart values', release: 'Release file' };
const EXAMPLES = { values: 'Example values', release: 'Example releases' };
const EXAMPLE_CHARTS = {
  'bitnami-redis': ['bitnami/redis', '22.0.7'],
  'redis-ha': ['redis-ha', '4.35.0'],
};
const APPLY = withBase('/docs/how-to/install-without-node.html#apply-the-manifests');
const HELM = withBase('/docs/how-to/install-with-helm.html');
const MIGRATE = withBase('/docs/how-to/move-from-a-chart.html#2-read-the-report');
const TITLES = {
  'report.txt': 'Report',
  'keys.txt': 'All keys',
  'release.yaml': 'Release file',
  'values.yaml': 'Helm values',
  'main.ts': 'TypeScript',
  'redis.k8s.yaml': 'Manifests',
};

const engine = shallowRef();
const result = shallowRef({ files: {}, problems: [] });
const status = ref('Loading the library...');
const copied = ref();
const inputElement = ref();
const outputElement = ref();
let input;
let output;
let timer;

const names = computed(() => Object.keys(result.value.files));
const file = computed(() => (names.value.includes(chosen.value) ? chosen.value : names.value[0]));
const text = computed(() => result.value.files[file.value]);
const isReport = computed(() => file.value?.endsWith('.txt'));
const errors = computed(() => result.value.problems.filter(({ severity }) => severity === 'error'));
const example = computed(() => {
  const name = drafts[kind.value]?.example;
  return name && !isEdited(kind.value) ? name : undefined;
});

function convert() {
  clearTimeout(timer);
  const { accepted } = drafts[kind.value];
  result.value =
    kind.value === 'values'
      ? engine.value.convertValues(textOf('values'), fields, accepted)
      : engine.value.convertRelease(textOf('release'), originOfRelease(), accepted);
  input.mark(result.value.problems);
  status.value = '';
}

/** Until the next result, Copy and Download are off: they would return the previous one. */
function convertSoon() {
  status.value = 'Converting...';
  clearTimeout(timer);
  timer = setTimeout(convert, 300);
}

function show(draftKind) {
  kind.value = draftKind;
  input.show(drafts[draftKind].state);
  convert();
}

function onInput(state, isReplaced) {
  const draft = drafts[kind.value];
  draft.state = state;
  if (isReplaced) {
    // What the user has accepted, and the example's chart, say nothing about another text.
    Object.assign(draft, { accepted: [], isReplaced: isEdited(kind.value) });
    if (kind.value === 'values' && fields.isExampleChart)
      Object.assign(fields, { chart: '', version: '', isExampleChart: false });
  }
  convertSoon();
}

function selectChart(chart) {
  const version = fields.isExampleChart ? '' : fields.version;
  Object.assign(fields, { chart, version, isExampleChart: false });
}

function enterVersion(version) {
  Object.assign(fields, { version, isExampleChart: false });
}

function accept({ danger }) {
  drafts[kind.value].accepted.push(danger);
  convert();
}

function mayReplace(draftKind, replacement) {
  const question = `Replace your ${KINDS[draftKind].toLowerCase()} with ${replacement}?`;
  return !hasInput(draftKind) || confirm(question);
}

function startExample(exampleKind, name) {
  start(exampleKind, engine.value.examples[exampleKind][name], { example: name });
  if (exampleKind === 'values') startFields(...EXAMPLE_CHARTS[name]);
}

function loadExample(exampleKind, name) {
  if (!mayReplace(exampleKind, `the example ${name}`)) return;
  startExample(exampleKind, name);
  show(exampleKind);
}

/** Continues with the imported release file as the input. */
function edit() {
  if (!mayReplace('release', 'the one from these values')) return;
  start('release', text.value, { origin: result.value.imported, example: example.value });
  chosen.value = 'redis.k8s.yaml';
  show('release');
}

async function copy() {
  await navigator.clipboard.writeText(text.value);
  copied.value = text.value;
}

function download() {
  const href = URL.createObjectURL(new Blob([text.value]));
  Object.assign(document.createElement('a'), { href, download: file.value }).click();
  URL.revokeObjectURL(href);
}

watch([file, text], () => output.show(file.value, text.value));
watch(fields, convertSoon);
onMounted(async () => {
  try {
    engine.value = await import(/* @vite-ignore */ engineUrl);
  } catch {
    status.value = 'The library did not load. Reload the page.';
    return;
  }
  // The user may have left the page while the library was loading.
  if (!inputElement.value) return;
  input = inputEditor(inputElement.value, onInput);
  output = outputViewer(outputElement.value);
  if (drafts.values === undefined) {
    startExample('values', 'bitnami-redis');
    start('release', '');
  }
  show(kind.value);
});
onUnmounted(() => {
  clearTimeout(timer);
  input?.destroy();
  output?.destroy();
});
</script>

<template>
  <main class="playground" :aria-busy="status !== ''">
    <h1>Playground</h1>
    <p>
      Paste a release file, or the values of your Helm chart with the chart and version that
      <code>helm list</code> shows. The real library runs in your browser:
      <strong>nothing you enter is sent anywhere</strong> or stored.
      <br />
      Next, use the release file as <a :href="HELM">values for our Helm chart</a>, or
      <a :href="APPLY">apply the manifests</a>. If the namespace already has a Redis, follow the
      <a :href="MIGRATE">migration guide</a>, so that you do not overwrite its Services.
    </p>
    <div v-for="(title, key) in EXAMPLES" :key="key" class="examples">
      <span>{{ title }}:</span>
      <button
        v-for="(_, name) in engine?.examples[key]"
        :key="name"
        type="button"
        @click="loadExample(key, name)"
      >
        {{ name }}
      </button>
    </div>
    <div class="panes">
      <section aria-label="Your input">
        <fieldset class="bar" :disabled="!engine">
          <label v-for="(title, key) in KINDS" :key="key">
            <input type="radio" name="kind" :checked="kind === key" @change="show(key)" />
            {{ title }}
          </label>
        </fieldset>
        <fieldset v-if="kind === 'values'" class="bar fields" :disabled="!engine">
          <select
            aria-label="Chart"
            :value="result.stated?.chart ?? fields.chart"
            :disabled="Boolean(result.stated?.chart)"
            @change="selectChart($event.target.value)"
          >
            <option value="">Chart</option>
            <option v-for="name in engine?.charts" :key="name">{{ name }}</option>
          </select>
          <input
            type="text"
            aria-label="Chart version"
            placeholder="Chart version"
            :value="result.stated?.version ?? fields.version"
            :disabled="Boolean(result.stated?.version)"
            @input="enterVersion($event.target.value)"
          />
          <input
            v-model="fields.section"
            type="text"
            aria-label="Subchart key"
            placeholder="Subchart key"
          />
          <input
            v-model="fields.namespace"
            type="text"
            aria-label="Namespace"
            placeholder="Namespace"
          />
          <label><input v-model="fields.newNames" type="checkbox" /> Use new names</label>
          <label>
            <input v-model="fields.adopt" type="checkbox" /> Keep the names and the data
          </label>
        </fieldset>
        <p v-if="example" role="note">This is the example {{ example }}. Paste yours over it.</p>
        <p v-else-if="result.stated" role="note">
          The file sets the {{ Object.keys(result.stated).join(' and the ') }}.
        </p>
        <div ref="inputElement" class="editor"></div>
        <ul class="problems" aria-live="polite">
          <li v-for="(problem, index) in result.problems" :key="index" :class="problem.severity">
            <button v-if="problem.line" type="button" @click="input.goTo(problem)">
              Line {{ problem.line }}
            </button>
            {{ ' ' }}<LinkedText :text="problem.text" :guides-url="engine.guidesUrl" />{{ ' ' }}
            <button v-if="problem.danger" type="button" @click="accept(problem)">Accept</button>
          </li>
        </ul>
      </section>
      <section aria-label="Results">
        <div class="bar">
          <button
            v-for="name in names"
            :key="name"
            type="button"
            class="tab"
            :aria-pressed="name === file"
            @click="chosen = name"
          >
            {{ TITLES[name] }}
          </button>
          <span v-if="!file">{{ status || 'Fix the errors to see the results.' }}</span>
          <fieldset v-else class="actions" :disabled="status !== ''">
            <button v-if="kind === 'values' && file === 'release.yaml'" type="button" @click="edit">
              Edit
            </button>
            <template v-if="errors.length === 0">
              <button type="button" @click="copy">{{ copied === text ? 'Copied' : 'Copy' }}</button>
              <button type="button" @click="download">Download</button>
            </template>
          </fieldset>
        </div>
        <!-- The list below the input may be outside the window. -->
        <ul v-if="!file" class="errors">
          <li v-for="(error, index) in errors" :key="index">
            <LinkedText :text="error.text" :guides-url="engine.guidesUrl" />
          </li>
        </ul>
        <div v-if="isReport" class="report" tabindex="0">
          <div v-for="(line, index) in text.split('\n')" :key="index">
            <LinkedText :text="line" :guides-url="engine.guidesUrl" />
          </div>
        </div>
        <div v-show="!isReport" ref="outputElement" class="editor"></div>
      </section>
    </div>
  </main>
</template>

<style src="./playground.css"></style>
