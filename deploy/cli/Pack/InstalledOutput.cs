using System.Text;

namespace Ecom.Cli.Pack;

/// <summary>Replaces <c>./ecom</c> in the output with what runs the installed command.</summary>
internal sealed class InstalledOutput(TextWriter output) : TextWriter
{
    private static readonly string _command = Environment.GetEnvironmentVariable("ECOM_COMMAND") ?? "ecom";

    public override Encoding Encoding => output.Encoding;

    public override void Write(char value) => output.Write(value);

    public override void Write(string? value) => output.Write(Rename(value));

    public override void WriteLine(string? value) => output.WriteLine(Rename(value));

    public override void Flush() => output.Flush();

    private static string? Rename(string? text) => text?
        .Replace("./ecom ", $"{_command} ", StringComparison.Ordinal)
        .Replace("ecom-cli", "ecom", StringComparison.Ordinal);
}
