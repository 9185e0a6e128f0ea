package dev.trimtab.cli;

import dev.trimtab.result.FailureText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/**
 * A recording on disk. It consists of gzip members, each with complete lines, so that a killed recorder loses only its
 * last batch. The file never exceeds its size limit, including the last line. A report of two checks without changes
 * takes about 25 bytes in it.
 */
final class RecordingFile implements AutoCloseable {
    /** Space reserved for the last line. */
    static final int LAST_BYTES = 512;

    private static final int BATCH_CHARACTERS = 1024 * 1024;

    // Not a FileChannel, because an interrupt would close it in the middle of a write.
    private final RandomAccessFile file;
    private final boolean regular;
    private final long bytesMax;
    private final List<String> batch = new ArrayList<>();
    private long batchCharacters;
    private long bytes;

    private RecordingFile(RandomAccessFile file, boolean regular, long bytesMax) {
        this.file = file;
        this.regular = regular;
        this.bytesMax = bytesMax;
    }

    /** Creates a new file. An existing regular file is never overwritten; devices and pipes may exist. */
    static RecordingFile create(Path path, long bytesMax) {
        boolean device = Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path);
        try {
            if (!device) {
                Files.createFile(path);
            }
            return new RecordingFile(new RandomAccessFile(path.toFile(), "rw"), !device, bytesMax);
        } catch (FileAlreadyExistsException there) {
            throw new CliFailure(ExitCode.USAGE, path + " exists; choose another file");
        } catch (IOException cannot) {
            throw new CliFailure(ExitCode.ERROR, path + " cannot be written: " + FailureText.about(path, cannot));
        }
    }

    long bytes() {
        return bytes;
    }

    /** Adds a line. Returns false when the size limit is reached. */
    boolean line(String json) throws IOException {
        batch.add(json);
        batchCharacters += json.length();
        return batchCharacters < BATCH_CHARACTERS || flush();
    }

    /** Writes the added lines, or as many as fit. Returns whether all were written. */
    boolean flush() throws IOException {
        int lines = batch.size();
        byte[] member = member(batch);
        while (lines > 0 && bytes + member.length > bytesMax - LAST_BYTES) {
            lines /= 2;
            member = member(batch.subList(0, lines));
        }
        boolean all = lines == batch.size();
        if (lines > 0) {
            append(member);
        }
        batch.clear();
        batchCharacters = 0;
        return all;
    }

    /** Writes the last line into the reserved space and closes the recording. */
    void end(String json) throws IOException {
        flush();
        append(member(List.of(json)));
        if (regular) {
            file.getFD().sync();
        }
    }

    private void append(byte[] member) throws IOException {
        try {
            file.write(member);
        } catch (IOException full) {
            if (regular) {
                // Removes the incomplete member, so that the file stays readable.
                file.setLength(bytes);
            }
            throw full;
        }
        bytes += member.length;
    }

    private static byte[] member(List<String> lines) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
            for (String line : lines) {
                gzip.write(line.getBytes(StandardCharsets.UTF_8));
                gzip.write('\n');
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory cannot fail", impossible);
        }
        return packed.toByteArray();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
