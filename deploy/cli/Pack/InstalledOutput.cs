using System.Text;

namespace Ecom.Cli.Pack;

/// <summary>Replaces <c>./ecom</c> with <c>ecom</c> in the output of the installed command.</summary>
internal sealed class InstalledOutput(TextWriter output) : TextWriter
{
    public override Encoding Encoding => output.Encoding;

    public override void Write(char value) => output.Write(value);

    public override void Write(string? value) => output.Write(Rename(value));

    public override void WriteLine(string? value) => output.WriteLine(Rename(value));

    public override void Flush() => output.Flush();

    private static string? Rename(string? text) => text?
        .Replace("./ecom ", "ecom ", StringComparison.Ordinal)
        .Replace("ecom-cli", "ecom", StringComparison.Ordinal);
}
