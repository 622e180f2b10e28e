import { describe, expect, test } from "vitest";
import { hour, microsecond, millisecond, minute, roundUp, second } from "../../src/kernel/time.ts";
import {
  formatBytes,
  formatCount,
  formatDuration,
  formatPercent,
  formatPpm,
  formatRate,
  parseByteRate,
  parseDuration,
  parseFactor,
  parseFraction,
  parseOffset,
  parsePpm,
  parseRate,
  parseShareRate,
  parseSize,
  parseSpeed,
  QuantityError,
} from "../../src/kernel/units.ts";
import fc from "../property.ts";

describe("parsing", () => {
  const noDuration = 'expected a duration with its unit such as "60 s"';

  test.each([
    [parseOffset, "-250 ms", -250_000_000],
    [parseOffset, "250 ms", 250_000_000],
    [parseOffset, "-1 h", -3_600_000_000_000],
    [parseFactor, "x10", 10],
    [parseFactor, "×2.5", 2.5],
    [parseFactor, "x .5", 0.5],
    [parseDuration, "0 s", 0],
    [parseDuration, "7 ns", 7],
    [parseDuration, "30 us", 30_000],
    [parseDuration, "30 µs", 30_000],
    [parseDuration, "30 μs", 30_000],
    [parseDuration, "0.5 ms", 500_000],
    [parseDuration, "60 s", 60_000_000_000],
    [parseDuration, "60s", 60_000_000_000],
    [parseDuration, " 1.5 s ", 1_500_000_000],
    [parseDuration, "1e3 ms", 1_000_000_000],
    [parseDuration, ".25 s", 250_000_000],
    [parseDuration, "2. s", 2_000_000_000],
    [parseDuration, "2 min", 120_000_000_000],
    [parseDuration, "1 h", 3_600_000_000_000],
    [parseDuration, "2 d", 172_800_000_000_000],
    [parseDuration, "1.4 ns", 1],
    [parseDuration, "1.6 ns", 2],
    [parseSpeed, "200 km/ms", 200_000_000],
    [parseSpeed, "299792.458 km/s", 299_792_458],
    [parseSize, "0 B", 0],
    [parseSize, "850 B", 850],
    [parseSize, "1.1 kB", 1100],
    [parseSize, "64 KiB", 65_536],
    [parseSize, "1 MB", 1_000_000],
    [parseSize, "1.5 MiB", 1_572_864],
    [parseSize, "2 GB", 2_000_000_000],
    [parseSize, "1 GiB", 1_073_741_824],
    [parseRate, "9 bit/s", 9],
    [parseRate, "56 kbit/s", 56_000],
    [parseRate, "10 Mbit/s", 10_000_000],
    [parseRate, "1 Gbit/s", 1_000_000_000],
    [parseRate, "1 B/s", 8],
    [parseRate, "1 kB/s", 8000],
    [parseRate, "1 KiB/s", 8192],
    [parseRate, "125 MB/s", 1_000_000_000],
    [parseRate, "1 MiB/s", 8_388_608],
    [parseRate, "1 GB/s", 8_000_000_000],
    [parseByteRate, "3 KiB/s", 3072],
    [parseByteRate, "1 kB/s", 1000],
    [parseByteRate, "8 bit/s", 1],
    [parseByteRate, "0 B/s", 0],
    [parseFraction, "0 %", 0],
    [parseFraction, "1.4 %", 0.014],
    [parseFraction, "7 %", 0.07],
    [parseFraction, "10%", 0.1],
    [parseFraction, "250 %", 2.5],
    [parseFraction, "1e-7 %", 1e-9],
  ])("%o reads %j", (parse, text, value) => {
    expect(parse(text)).toBe(value);
  });

  test.each([
    ["50 ppm", 0.00005],
    ["-100 ppm", -0.0001],
    ["1.4 ppm", 0.0000014],
  ])("ratio %s, and back", (text, ratio) => {
    expect(parsePpm(text)).toBe(ratio);
    expect(formatPpm(ratio)).toBe(text);
  });

  test.each([
    ["5 %/min", 0.05 / 60e9],
    ["100 %/h", 1 / 3600e9],
    ["1 %/s", 0.01 / 1e9],
  ])("share rate %s", (text, rate) => {
    expect(parseShareRate(text)).toBeCloseTo(rate, 24);
  });

  test("a rate in another unit", () => {
    expect(() => parseSpeed("60 mph")).toThrow(
      'expected a speed with its unit such as "200 km/ms", found the unknown unit "mph"; known: km/s, km/ms',
    );
  });

  test.each([
    [parseDuration, "60", `${noDuration}, found "60"; did you mean "60 ms" or "60 s"?`],
    [parseFactor, "10", 'expected a factor such as "x10", found "10"; did you mean "x10"?'],
    [parsePpm, "5 %", 'expected a ratio such as "50 ppm", found the unknown unit "%"; known: ppm'],
    [parseOffset, "5", 'expected a duration with its unit such as "-250 ms", found "5"; did you mean "5 ms" or "5 s"?'],
    [parseShareRate, "-5 %/s", 'expected a rate such as "5 %/min", found the negative "-5 %/s"'],
    [parseDuration, "", `${noDuration}, found ""`],
    [parseDuration, "soon", `${noDuration}, found "soon"`],
    [parseDuration, "1 s\n2 s", `${noDuration}, found "1 s\\n2 s"`],
    [parseDuration, "3 parsec", `${noDuration}, found the unknown unit "parsec"; known: ns, us, µs, ms, s, min, h, d`],
    [parseDuration, "x".repeat(40), `${noDuration}, found "${"x".repeat(40)}"`],
    [parseDuration, "x".repeat(41), `${noDuration}, found "${"x".repeat(40)}…"`],
    [parseDuration, "60 sec", 'there is no unit "sec"; did you mean "60 s"?'],
    [parseDuration, "1 MS", 'there is no unit "MS"; did you mean "1 ms"?'],
    [parseDuration, "5 m", 'there is no unit "m"; did you mean "5 min"?'],
    [parseDuration, "10 msec", 'there is no unit "msec"; did you mean "10 ms"?'],
    [parseDuration, "2 hours", 'there is no unit "hours"; did you mean "2 h"?'],
    [parseDuration, "-1 s", `${noDuration}, found the negative "-1 s"`],
    [parseDuration, "1e400 s", '"1e400 s" is too large'],
    [parseDuration, "200 d", '"200 d" is too long: at most 104 d'],
    [parseSize, "64", 'expected a size with its unit such as "64 KiB", found "64"; did you mean "64 B"?'],
    [parseSize, "64 KB", 'there is no unit "KB"; did you mean "64 kB" or "64 KiB"?'],
    [parseSize, "64 kib", 'there is no unit "kib"; did you mean "64 KiB"?'],
    [parseSize, "64 bytes", 'there is no unit "bytes"; did you mean "64 B"?'],
    [parseSize, "1e9 GiB", '"1e9 GiB" is too large: at most 8 PiB'],
    [parseRate, "1 gb/s", 'there is no unit "gb/s"; did you mean "1 Gbit/s"?'],
    [parseRate, "100 mbps", 'there is no unit "mbps"; did you mean "100 Mbit/s"?'],
    [parseRate, "5 MBits/s", 'there is no unit "MBits/s"; did you mean "5 Mbit/s"?'],
    [parseDuration, "-5", `${noDuration}, found "-5"`],
    [parseRate, "10 MBps", 'there is no unit "MBps"; did you mean "10 MB/s" or "10 MiB/s"?'],
    [parseFraction, "0.1", 'expected a percentage such as "10 %", found "0.1"; did you mean "10 %"?'],
    [parseFraction, "1", 'expected a percentage such as "10 %", found "1"; did you mean "1 %" or "100 %"?'],
    [parseFraction, "0", 'expected a percentage such as "10 %", found "0"; did you mean "0 %"?'],
    [parseFraction, "15", 'expected a percentage such as "10 %", found "15"; did you mean "15 %"?'],
    [parseFraction, "100", 'expected a percentage such as "10 %", found "100"; did you mean "100 %"?'],
    [parseFraction, "150", 'expected a percentage such as "10 %", found "150"'],
  ])("%o refuses %j", (parse, text, message) => {
    expect(() => parse(text)).toThrow(new QuantityError(message));
  });

  test("a rate without a quantity is an unknown unit", () => {
    expect(() => parseRate("5 kps")).toThrow('found the unknown unit "kps"; known: ');
  });

  test("any text gives a finite number or a QuantityError", async () => {
    const part = fc.constantFrom("1", "e", "9", ".", "-", "+", " ", "s", "min", "B", "%", "KiB", "bit/s", "µ", "\n");
    const text = fc.oneof(
      fc.string(),
      fc.array(part, { maxLength: 8 }).map((parts) => parts.join("")),
    );
    await fc.assert(
      fc.property(text, fc.constantFrom(parseDuration, parseSize, parseRate, parseFraction), (written, parse) => {
        try {
          expect(Number.isFinite(parse(written))).toBe(true);
        } catch (error) {
          expect(error).toBeInstanceOf(QuantityError);
        }
      }),
    );
  });
});

describe("formatting", () => {
  test.each([
    [formatDuration, 0, "0 s"],
    [formatDuration, 1, "1 ns"],
    [formatDuration, 999, "999 ns"],
    [formatDuration, 850 * microsecond, "850 µs"],
    [formatDuration, 14.23 * millisecond, "14.2 ms"],
    [formatDuration, 999.94 * microsecond, "1.00 ms"],
    [formatDuration, 1_234_567_890, "1.23 s"],
    [formatDuration, 1.5 * second, "1.5 s"],
    [formatDuration, 5 * second, "5 s"],
    [formatDuration, 59.94 * second, "59.9 s"],
    [formatDuration, 59.96 * second, "1 min"],
    [formatDuration, 125 * second, "2 min 5 s"],
    [formatDuration, hour - 1, "1 h"],
    [formatDuration, 3 * hour + 20 * minute + 10 * second, "3 h 20 min"],
    [formatDuration, 24 * hour - 40 * second, "23 h 59 min"],
    [formatDuration, 24 * hour - 20 * second, "1 d"],
    [formatDuration, 24 * hour, "1 d"],
    [formatDuration, 49 * hour, "2 d 1 h"],
    [formatDuration, -2 * second, "-2 s"],
    [formatDuration, 1234.5, "1.23 µs"],
    [formatDuration, Number.POSITIVE_INFINITY, "∞"],
    [formatBytes, 0, "0 B"],
    [formatBytes, 850, "850 B"],
    [formatBytes, 12.345, "12.3 B"],
    [formatBytes, 1023, "1023 B"],
    [formatBytes, 1023.7, "1.00 KiB"],
    [formatBytes, 1024, "1 KiB"],
    [formatBytes, 1_290_000, "1.23 MiB"],
    [formatBytes, 1020.5 * 1024, "1021 KiB"],
    [formatBytes, 3 * 1024 * 1024 * 1024, "3 GiB"],
    [formatBytes, 5000 * 1024 * 1024 * 1024 * 1024, "5000 TiB"],
    [formatBytes, -2048, "-2 KiB"],
    [formatRate, 0, "0 bit/s"],
    [formatRate, 999.9, "1.00 kbit/s"],
    [formatRate, 1_234_567, "1.23 Mbit/s"],
    [formatRate, 1e9, "1 Gbit/s"],
    [formatRate, 1e12, "1000 Gbit/s"],
    [formatRate, Number.POSITIVE_INFINITY, "unlimited"],
    [formatCount, 0, "0"],
    [formatCount, 999, "999"],
    [formatCount, 12_345, "12,345"],
    [formatCount, 1_234_567.8, "1,234,568"],
    [formatCount, -1234, "-1,234"],
    [formatCount, -0.2, "0"],
    [formatPercent, 0, "0 %"],
    [formatPercent, 0.014, "1.4 %"],
    [formatPercent, 0.1, "10 %"],
    [formatPercent, 0.01434, "1.43 %"],
    [formatPercent, 1 / 3, "33.3 %"],
    [formatPercent, 12.5, "1250 %"],
  ])("%o writes %d", (format, value, text) => {
    expect(format(value)).toBe(text);
  });

  test("exactly formatted values survive a round trip", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 999 }), fc.constantFrom(1, 1000, 1e6), (value, unit) => {
        expect(parseDuration(formatDuration(value * unit))).toBe(value * unit);
      }),
    );
  });
});

test("rounding up leaves a multiple of the step as it is", () => {
  expect([0, 1, 9, 10, 11].map((time) => roundUp(time, 10))).toEqual([0, 10, 10, 10, 20]);
});
