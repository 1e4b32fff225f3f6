import './entries/flows';
