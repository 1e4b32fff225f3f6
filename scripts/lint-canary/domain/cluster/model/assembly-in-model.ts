import '../assembly/assemble';
