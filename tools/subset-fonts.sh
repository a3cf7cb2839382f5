#!/bin/sh
# Writes the Latin fonts of src/ui/kit/fonts: those of Fontsource, without the weights and the features that the page never uses.
# It needs fontTools with brotli. Run it from the root of the checkout after upgrading a font package.
set -eu

# subset FAMILY FEATURES_TO_DROP
subset() {
  name="$1-latin-wght-normal.woff2"
  target="src/ui/kit/fonts/$name"
  fonttools varLib.instancer --quiet --no-recalc-timestamp "node_modules/@fontsource-variable/$1/files/$name" wght=400:700 -o "$target"
  fonttools subset "$target" --unicodes='*' --name-IDs='*' --layout-features+=tnum,pnum --layout-features-="$2" --flavor=woff2 --output-file="$target"
}

subset inter dnom,frac,numr
subset jetbrains-mono calt,frac
