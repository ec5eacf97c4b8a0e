/** The building blocks of a page. */
import type { ComponentChildren } from 'preact';

interface Parent {
  children?: ComponentChildren;
}

interface PageHeaderProps extends Parent {
  title: string;
  parent?: [title: string, href: string];
  status?: ComponentChildren;
  description?: ComponentChildren;
}

/** The children are the page's actions. */
export function PageHeader({ title, parent, status, description, children }: PageHeaderProps) {
  return (
    <header class="page-header">
      <div>
        {parent && (
          <a class="breadcrumb" href={parent[1]} aria-label={`Back to ${parent[0]}`}>
            ‹ {parent[0]}
          </a>
        )}
        <div class="row">
          <h1>{title}</h1>
          {status}
        </div>
        {description && <p class="muted">{description}</p>}
      </div>
      <div class="row">{children}</div>
    </header>
  );
}

interface SectionProps extends Parent {
  title?: string;
  actions?: ComponentChildren;
}

export function Section({ title, actions, children, boxed }: SectionProps & { boxed?: boolean }) {
  return (
    <section class={boxed ? 'section card' : 'section'} aria-label={title}>
      {(title || actions) && (
        <div class="row">
          {title && <h2>{title}</h2>}
          <span class="spacer" />
          {actions}
        </div>
      )}
      {children}
    </section>
  );
}

export const Card = (props: SectionProps) => <Section {...props} boxed />;

export type Fact = readonly [name: string, value: ComponentChildren];

/** Names and values. Falsy items and empty values are left out. */
export function Facts({ items }: { items: (Fact | false | '' | 0 | null | undefined)[] }) {
  const shown = items.filter((item): item is Fact => !!item && (!!item[1] || item[1] === 0));
  return (
    <dl class="facts">
      {shown.map(([name, value]) => (
        <>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </>
      ))}
    </dl>
  );
}

export function Stat({ label, value, href, children }: Parent & { label: string; value: ComponentChildren; href?: string }) {
  const content = (
    <>
      <span class="stat-label">{label}</span> <strong>{value}</strong> {children}
    </>
  );
  return href ? (
    <a class="card stat" href={href}>
      {content}
    </a>
  ) : (
    <div class="card stat">{content}</div>
  );
}

export function Field({ label, hint, children }: Parent & { label: string; hint?: ComponentChildren }) {
  return (
    <div class="field">
      <label>
        <span>{label}</span>
        {children}
      </label>
      {hint && <small>{hint}</small>}
    </div>
  );
}
