import './styles/index.css';
import { render } from 'preact';
import { finishSingleSignOn } from './data/single-sign-on';
import { App } from './shell/app';

void finishSingleSignOn();
render(<App />, document.getElementById('app')!);
