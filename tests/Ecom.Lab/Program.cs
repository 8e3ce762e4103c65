using System.CommandLine;
using System.CommandLine.Help;
using Ecom.Cli.Commands;
using Ecom.Lab.Commands;

// ./ecom starts this program for two of its commands; a help page shows them as what they are to their user.
return await Terminal.InvokeAsync(
    new Command("ecom-cli") { new HelpOption(), BenchCommand.Create(), EvaluateCommand.Create() }, args);
