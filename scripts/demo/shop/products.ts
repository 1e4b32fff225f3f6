/** What the shop sells: tableware, in every combination of kind, material and colour. */

const kinds = ['mug', 'cup', 'bowl', 'plate', 'jug', 'teapot', 'vase', 'tray', 'jar', 'saucer'];
const materials = ['stoneware', 'porcelain', 'enamel', 'glass'];
const colours = ['white', 'blue', 'green', 'amber', 'grey', 'black', 'red', 'sand'];

export const products = kinds
  .flatMap((kind) => materials.flatMap((material) => colours.map((colour) => ({ kind, material, colour }))))
  .map((product, index) => ({
    sku: `SKU-${1000 + index}`,
    name: `${product.colour} ${product.material} ${product.kind}`,
    ...product,
    priceCents: 590 + ((index * 37) % 45) * 100,
    currency: 'EUR',
  }));
