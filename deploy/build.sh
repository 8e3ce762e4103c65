#!/usr/bin/env bash
# Builds a project or solution in the Release configuration: build.sh PATH [--analyze]
set -euo pipefail

[ "${2-}" = --analyze ] || export RunAnalyzers=false

# The compiler runs for minutes, not days. These settings keep the runtime from spending that time on recompiling it
# and on collecting garbage. The numbers are hexadecimal.
export DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=2000 DOTNET_EnableWriteXorExecute=0
export DOTNET_gcServer=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=10000000 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0

exec dotnet build "$1" -c Release -v q --nologo -nodeReuse:false
