/** CodeMirror views of definitions. Tab is left unbound, so it moves the focus. */
import { autocompletion } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { lintGutter, lintKeymap, setDiagnostics } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { Schema } from '../definitions/schema';
import type { Problem } from '../definitions/syntax';
import { toYaml } from '../definitions/writer';
import { styleNonce } from '../shell/nonce';
import { complete } from './completion';
import './editor.css';

function createView(parent: Element, label: string, doc: string, more: Extension): EditorView {
  const extensions = [
    EditorView.cspNonce.of(styleNonce),
    EditorView.contentAttributes.of({ 'aria-label': label }),
    EditorView.lineWrapping,
    lineNumbers(),
    yaml(), // It also covers JSON.
    syntaxHighlighting(classHighlighter),
    keymap.of([...defaultKeymap, ...searchKeymap]),
    more,
  ];
  return new EditorView({ parent, doc, extensions });
}

/** A definition as read-only YAML. */
export function CodeView({ label, value }: { label: string; value: unknown }) {
  const text = useMemo(() => toYaml(value).replace(/\n$/, ''), [value]);
  const parent = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const view = createView(parent.current!, label, text, EditorState.readOnly.of(true));
    return () => view.destroy();
  }, [label, text]);
  return <div ref={parent} class="code-view" />;
}

/** When typing replaces a selection, Chromium copies its colors into an inline style, which the security policy forbids. */
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    if (inputType !== 'insertText' || data === null || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    return true;
  },
});

interface EditorProps {
  text: string;
  /** The fields to complete. */
  schema?: Schema;
  problems: Problem[];
  /** The cursor moves here whenever this object changes. */
  selection?: { from: number; to: number };
  onChange: (text: string) => void;
}

export function CodeEditor({ text, schema, problems, selection, onChange }: EditorProps) {
  const parent = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const fields = useRef(schema);
  fields.current = schema;
  const changed = useRef(onChange);
  changed.current = (typed) => typed !== text && onChange(typed);
  useLayoutEffect(() => {
    view.current = createView(parent.current!, 'Definition', text, [
      history(),
      indentOnInput(),
      bracketMatching(),
      highlightActiveLine(),
      lintGutter(),
      autocompletion({ icons: false, override: [(context) => (fields.current ? complete(context, fields.current) : null)] }),
      typeOverSelection,
      keymap.of([...historyKeymap, ...lintKeymap]),
      EditorView.updateListener.of((update) => update.docChanged && changed.current(update.state.doc.toString())),
    ]);
    return () => view.current?.destroy();
  }, []);
  useLayoutEffect(() => {
    const editor = view.current!;
    if (editor.state.doc.toString() !== text) editor.dispatch({ changes: { from: 0, to: editor.state.doc.length, insert: text } });
    editor.dispatch(setDiagnostics(editor.state, problems));
  }, [text, problems]);
  useLayoutEffect(() => {
    if (!selection) return;
    view.current?.dispatch({ selection: { anchor: selection.from, head: selection.to }, scrollIntoView: true });
    view.current?.focus();
  }, [selection]);
  return <div ref={parent} class="code-view editable" />;
}
