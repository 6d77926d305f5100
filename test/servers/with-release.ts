import { installedEngine } from './engines';
import { LocalRelease, type LocalReleaseProps } from './release';

type Props = Omit<LocalReleaseProps, 'engine'>;
type Play = (release: LocalRelease) => Promise<void>;

/** Plays with a release that is well, and ends it. */
export function withRelease(engineName: string, props: Props, play: Play): Promise<void> {
  return withStartingRelease(engineName, props, async (release) => {
    await release.settled();
    await play(release);
  });
}

/** Plays with a release whose pods have just started, and ends it. If something fails, it prints what the containers logged. */
export async function withStartingRelease(
  engineName: string,
  props: Props,
  play: Play,
): Promise<void> {
  const engine = installedEngine(engineName);
  if (engine === undefined)
    throw new Error(
      `${engineName} is not here: TEST_ENGINES="${engineName}=/folder" names its programs`,
    );
  const release = new LocalRelease({ engine, ...props });
  try {
    release.start();
    await play(release);
  } catch (error) {
    process.stderr.write(
      `${expect.getState().currentTestName} failed: ${error}\n${release.logs()}\n`,
    );
    throw error;
  } finally {
    await release.close();
  }
}
