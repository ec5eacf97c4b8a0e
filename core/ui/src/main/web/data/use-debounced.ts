import { useEffect, useState } from 'preact/hooks';

const DELAY_MILLIS = 150;

/** Follows the text once the user pauses typing. */
export function useDebounced(text: string): string {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), DELAY_MILLIS);
    return () => clearTimeout(timer);
  }, [text]);
  return settled;
}
