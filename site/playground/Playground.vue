<script setup>
import { withBase } from 'vitepress';
import { computed, onMounted, onUnmounted, ref, shallowRef, watch } from 'vue';
import engineUrl from '../.pages/engine.js?url';
import { inputEditor, outputViewer } from './editor.js';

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
const kind = ref('values');
const chart = ref('');
const version = ref('');
const section = ref('');
const namespace = ref('');
const adopt = ref(false);
const chosen = ref();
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

function convert() {
  clearTimeout(timer);
  result.value = engine.value.convert(kind.value, input.text(), {
    chart: chart.value ? `${chart.value}@${version.value}` : undefined,
    at: section.value || undefined,
    namespace: namespace.value || undefined,
    adopt: adopt.value,
  });
  input.mark(result.value.problems);
  status.value = '';
}

/** Until the next result, Copy and Download are off: they would return the previous one. */
function convertSoon() {
  status.value = 'Converting...';
  clearTimeout(timer);
  timer = setTimeout(convert, 300);
}

function loadExample(exampleKind, name) {
  kind.value = exampleKind;
  [chart.value, version.value] = EXAMPLE_CHARTS[name] ?? ['', ''];
  section.value = '';
  adopt.value = false;
  input.replace(engine.value.examples[exampleKind][name]);
  convert();
}

/** Continues with the imported release file as the input. */
function edit() {
  kind.value = 'release';
  chosen.value = 'redis.k8s.yaml';
  input.replace(result.value.files['release.yaml']);
  convert();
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
onMounted(async () => {
  try {
    engine.value = await import(/* @vite-ignore */ engineUrl);
  } catch {
    status.value = 'The library did not load. Reload the page.';
    return;
  }
  input = inputEditor(inputElement.value, convertSoon);
  output = outputViewer(outputElement.value);
  loadExample('values', 'bitnami-redis');
});
onUnmounted(() => clearTimeout(timer));
</script>

<template>
  <main class="playground" :aria-busy="status !== ''">
    <h1>Playground</h1>
    <p>
      Paste a release file, or the values of your Helm chart with the chart and version that
      <code>helm list</code> shows. The real library runs in your browser:
      <strong>nothing you enter is sent anywhere</strong> or stored.
      <br />
      <!-- In a new tab, because leaving this page discards the input. -->
      Next, use the release file as <a :href="HELM" target="_blank">values for our Helm chart</a>,
      or <a :href="APPLY" target="_blank">apply the manifests</a>. If the namespace already has a
      Redis, follow the <a :href="MIGRATE" target="_blank">migration guide</a>, so that you do not
      overwrite its Services.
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
            <input v-model="kind" type="radio" name="kind" :value="key" @change="convertSoon" />
            {{ title }}
          </label>
          <template v-if="kind === 'values'">
            <select v-model="chart" aria-label="Chart" @change="convertSoon">
              <option value="">Chart from Flux or Argo CD</option>
              <option v-for="name in engine?.charts" :key="name">{{ name }}</option>
            </select>
            <input
              v-model.trim="version"
              type="text"
              aria-label="Chart version"
              placeholder="Chart version"
              @input="convertSoon"
            />
            <input
              v-model.trim="section"
              type="text"
              aria-label="Subchart key"
              placeholder="Subchart key"
              @input="convertSoon"
            />
            <input
              v-model.trim="namespace"
              type="text"
              aria-label="Namespace"
              placeholder="Namespace"
              @input="convertSoon"
            />
            <label>
              <input v-model="adopt" type="checkbox" @change="convertSoon" />
              Keep the names and the data (--adopt)
            </label>
          </template>
        </fieldset>
        <div ref="inputElement" class="editor"></div>
        <ul class="problems" aria-live="polite">
          <li v-for="(problem, index) in result.problems" :key="index" :class="problem.severity">
            <button v-if="problem.line" type="button" @click="input.goTo(problem)">
              Line {{ problem.line }}
            </button>
            {{ problem.text }}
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
            <button type="button" @click="copy">{{ copied === text ? 'Copied' : 'Copy' }}</button>
            <button type="button" @click="download">Download</button>
          </fieldset>
        </div>
        <div ref="outputElement" class="editor"></div>
      </section>
    </div>
  </main>
</template>

<style src="./playground.css"></style>
