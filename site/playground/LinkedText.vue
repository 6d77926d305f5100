<!-- Text in which the addresses of our guides are links. Any other address stays text. -->
<script setup>
import { computed } from 'vue';

const { text, guidesUrl } = defineProps({ text: String, guidesUrl: String });

const parts = computed(() => text.split(/(https?:\/\/\S+\.html)/));
const guideName = (part) =>
  part.startsWith(guidesUrl) && /^([a-z-]+)\.html$/.exec(part.slice(guidesUrl.length))?.[1];
</script>

<template>
  <template v-for="(part, index) in parts" :key="index">
    <a v-if="guideName(part)" :href="part">{{ guideName(part) }}</a>
    <template v-else>{{ part }}</template>
  </template>
</template>
