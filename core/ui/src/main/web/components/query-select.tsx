import { setQuery, useQuery } from '../shell/router';

/** A list filter that is kept in a URL parameter. Changing it returns to the first page. */
export function QuerySelect({ name, options }: { name: string; options: string[] }) {
  const [value] = useQuery(name);
  return (
    <select aria-label={`Filter by ${name}`} value={value} onChange={(event) => setQuery({ [name]: event.currentTarget.value, page: undefined })}>
      <option value="">All {name}s</option>
      {[...new Set([...options, value])].filter(Boolean).map((option) => (
        <option key={option}>{option}</option>
      ))}
    </select>
  );
}
