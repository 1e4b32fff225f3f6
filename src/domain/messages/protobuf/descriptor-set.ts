import { create, createFileRegistry, fromBinary, toBinary, type FileRegistry } from '@bufbuild/protobuf';
import { base64Decode, base64Encode } from '@bufbuild/protobuf/wire';
import {
  FileDescriptorSetSchema,
  file_google_protobuf_any,
  file_google_protobuf_api,
  file_google_protobuf_descriptor,
  file_google_protobuf_duration,
  file_google_protobuf_empty,
  file_google_protobuf_field_mask,
  file_google_protobuf_source_context,
  file_google_protobuf_struct,
  file_google_protobuf_timestamp,
  file_google_protobuf_type,
  file_google_protobuf_wrappers,
  type FileDescriptorProto,
} from '@bufbuild/protobuf/wkt';

/** Every schema may use these without bringing them. Each comes after those that it imports. */
export const wellKnownFiles: readonly FileDescriptorProto[] = [
  file_google_protobuf_any,
  file_google_protobuf_descriptor,
  file_google_protobuf_duration,
  file_google_protobuf_empty,
  file_google_protobuf_field_mask,
  file_google_protobuf_struct,
  file_google_protobuf_timestamp,
  file_google_protobuf_wrappers,
  file_google_protobuf_source_context,
  file_google_protobuf_type,
  file_google_protobuf_api,
].map(({ proto }) => proto);

export const isWellKnown = (file: FileDescriptorProto) => wellKnownFiles.some(({ name }) => name === file.name);

/** `null`: the bytes are not a descriptor set. */
export function filesInSet(bytes: Uint8Array): readonly FileDescriptorProto[] | null {
  try {
    return fromBinary(FileDescriptorSetSchema, bytes, { readUnknownFields: false }).file;
  } catch {
    return null;
  }
}

/** What is stored for an account. Text that is damaged holds no files. */
export function storedFiles(descriptors: string): readonly FileDescriptorProto[] {
  try {
    // An earlier release had fewer files built in, so an account may have brought its own.
    return filesInSet(base64Decode(descriptors))?.filter((file) => !isWellKnown(file)) ?? [];
  } catch {
    return [];
  }
}

const setOf = (files: readonly FileDescriptorProto[]) => create(FileDescriptorSetSchema, { file: [...files] });

export const storedText = (files: readonly FileDescriptorProto[]) =>
  base64Encode(toBinary(FileDescriptorSetSchema, setOf(files)));

/** Each file must come after those whose types it uses. Throws if a descriptor is not valid. */
export function registryOf(files: readonly FileDescriptorProto[]): FileRegistry {
  return createFileRegistry(setOf([...wellKnownFiles, ...files]));
}
